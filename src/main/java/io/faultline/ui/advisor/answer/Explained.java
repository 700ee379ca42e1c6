package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.OrderedList;
import io.faultline.advisor.Cell;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.planning.report.text.AdviceText;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.Rating;
import io.faultline.ui.rules.RuleDetails;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The ground below a sentence, over the page: the rule that spoke, what made it speak, and where that can be read.
public final class Explained {

    private final RuleLibrary library;
    private final Optional<Consumer<String>> off;
    private Optional<Dialog> trace = Optional.empty();

    /// @param off switches the rule with an id off for this scenario, where that can be done
    public Explained(RuleLibrary library, Optional<Consumer<String>> off) {
        this.library = library;
        this.off = off;
    }

    /// All that the rules said of one technology and one need.
    public void open(Cell cell) {
        var lines = new OrderedList();
        lines.addClassName("said");
        Stream.concat(cell.lines().stream(), AdviceText.outstanding(cell.option()).stream())
                .distinct()
                .forEach(line -> lines.add(new ListItem(said(line))));
        var verdict = Pieces.div("verdict", Rating.of(cell.kind()).icon().sign());
        verdict.add(Pieces.span("word", Rating.of(cell.kind()).word()));
        if (cell.promise().isPresent()) {
            var claim = cell.promise().get().claim();
            verdict.add(Pieces.span(
                    "dim",
                    "RPO: " + claim.rpo().words() + ". RTO: " + claim.rto().words() + "."));
        }
        Component body = cell.lines().isEmpty() ? Pieces.prose("No rule applies.") : lines;
        show(
                cell.option().technology().displayName() + ": "
                        + ScenarioTerms.title(cell.need()).toLowerCase(Locale.ROOT),
                verdict,
                body);
    }

    /// One sentence, and the card of its rule.
    void open(Sentence sentence) {
        var dialog = show(library.card(sentence.rule()).map(RuleCard::title).orElse(sentence.rule()), said(sentence));
        off.ifPresent(switching -> {
            var button = Controls.button("Disable this rule", "leave-out", () -> {
                dialog.close();
                trace.ifPresent(Dialog::close);
                switching.accept(sentence.rule());
            });

            dialog.getFooter().addComponentAsFirst(button);
        });
    }

    /// Creates a button with the ID of the rule that wrote a sentence. It opens the rule's card.
    public NativeButton chip(Sentence sentence) {
        var chip = Pieces.in(new NativeButton(sentence.rule(), _ -> open(sentence)), "chip");
        chip.setAriaLabel("Rule " + sentence.rule() + ": show explanation and source");
        return chip;
    }

    private Component said(Sentence line) {
        var text = Pieces.prose(line.text());
        text.addClassName("text");
        var inputs = Pieces.in(Controls.list(line.inputs()), "inputs");
        var said = Pieces.div("one", text, Pieces.div("fired", Pieces.span("lead", "Inputs"), inputs));
        library.card(line.rule()).ifPresent(card -> said.add(RuleDetails.card(card)));
        return said;
    }

    /// Opens a trace, which closes if one of its rules is disabled.
    void showTrace(String title, Component content) {
        trace = Optional.of(show(title, content));
    }

    private static Dialog show(String title, Component... content) {
        var dialog = new FlowDialog(title, content);
        dialog.addClassName("explained");
        dialog.open();
        return dialog;
    }
}
