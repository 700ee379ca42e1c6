package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.lab.Hint;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.course.Question;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.verdict.Points;
import io.faultline.workbench.Attempt;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The way to a hint, with its price; whatever costs points is asked first. A hint comes while nothing else happens, so
/// that the browser asks anew when it is time.
final class HintBar extends Div {
    private static final String ASK_AGAIN = """
            clearTimeout(this.later);
            if ($0 > 0) this.later = setTimeout(() => this.dispatchEvent(new CustomEvent('later')), $0);""";

    private final Lab lab;

    private final Bench bench;
    private final Function<String, Duration> spent;
    private final NativeButton button = new NativeButton();
    private final Span word = new Span();
    private final Span unit = new Span(" points");
    private final Span note = new Span();
    private final Optional<IncidentHintPrompt> incident;
    private HintOffer offer = HintOffer.NONE;
    private Runnable onAsk = () -> {};
    private Runnable again = () -> {};

    HintBar(Lab lab, Bench bench, Attempt attempt) {
        this.lab = lab;

        this.bench = bench;
        this.spent = attempt::timeAt;
        this.incident = lab.isIncident() ? Optional.of(new IncidentHintPrompt(attempt)) : Optional.empty();
        addClassName("hint-bar");
        button.addClassNames("btn", "quiet");
        button.addClickListener(click -> offer.ready().ifPresent(this::ask));
        unit.addClassName("sr");
        button.add(word, unit);
        note.addClassName("hint-note");
        if (incident.isPresent()) {
            button.removeClassName("quiet");
            note.getElement().setAttribute("role", "status");
        }
        add(button, note);
        setVisible(false);
        getElement().addEventListener("later", event -> again.run());
    }

    /// Updates the offer.
    ///
    /// @param task the checks of the current task
    /// @param withheld whether only a hint that names this task may be read, because another could answer it
    void show(Step step, List<String> task, boolean withheld) {
        again = () -> show(step, task, withheld);
        HintOffer found =
                step.hidden() ? HintOffer.NONE : HintOffer.of(bench.view(), step, task, spent.apply(step.id()));
        HintOffer now = withheld && found.ready().flatMap(Hint::task).isEmpty() ? HintOffer.NONE : found;
        boolean same = now.saysTheSameAs(offer);
        offer = now;
        if (same) {
            return;
        }
        getElement().executeJs(ASK_AGAIN, (double) now.again().toMillis());
        setVisible(offer.isThere() && !bench.isReadOnly());
        boolean ready = offer.ready().isPresent();
        boolean showsPoints = offer.cost() > 0 && incident.isEmpty();
        word.setText(showsPoints ? "Hint −" + offer.cost() : "Hint");
        unit.setVisible(showsPoints);
        button.setVisible(ready);
        note.setText(incident.filter(_ -> ready)
                .map(prompt -> prompt.describe(offer.cost()))
                .orElse(offer.note()));
    }

    void onAsk(Runnable listener) {
        onAsk = listener;
    }

    private void ask(Hint hint) {
        onAsk.run();
        if (incident.isPresent()) {
            incident.get().ask(hint, offer.cost(), note::setText);
            return;
        }
        if (offer.cost() == 0) {
            bench.hint(hint.step(), hint.number());
            return;
        }
        String cost = Points.of(offer.cost());
        new Question(
                        "Show this hint for " + cost + "?",
                        new Paragraph("The hint stays visible in the instructions. It costs " + cost + " of the "
                                + lab.points() + " that this lab is worth."),
                        "Cancel",
                        "Show hint for " + cost,
                        () -> bench.hint(hint.step(), hint.number()))
                .primary()
                .open();
    }
}
