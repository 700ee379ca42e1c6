package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.planning.simulation.Breaker;
import io.faultline.planning.simulation.Breaker.Found;
import io.faultline.planning.simulation.Breaker.Struck;
import io.faultline.planning.simulation.Fault;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.text.BrokenWords;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import org.jspecify.annotations.Nullable;

/// What a search has found: the worst as a story, every fault and every two of them in a table, and what mends most. A
/// cell tells its story.
final class Broken extends Div {
    private final Breaker breaker;
    private final Found found;
    private final @Nullable RunPlayer player;
    private final Div story = Pieces.div("story");

    Broken(Breaker breaker, Found found, @Nullable RunPlayer player) {
        this.breaker = breaker;
        this.found = found;
        this.player = player;
        var headline = new Paragraph(BrokenWords.headline(found));
        headline.addClassName("headline");
        add(headline, story);
        found.broken().stream().findFirst().ifPresent(this::tell);
        if (!found.struck().isEmpty()) {
            add(
                    Pieces.div("sides", Pieces.div("all", new H3("Failure matrix"), table()), mends()),
                    new Paragraph(
                            "Each cell shows the longest VM downtime (min:s) or the data loss; the diagonal shows single failures."
                                    + " Two or three hosts are tested as a sample of all similar hosts. Triple failures and operator errors are not simulated."));
        }
    }

    private void tell(Struck struck) {
        story.removeAll();
        story.add(
                new H3(struck.blow().story()),
                new Paragraph(BrokenWords.measure(struck, breaker.limits())),
                new Timeline(struck.outcome()));
        breaker.design().ifPresent(fabric -> {
            if (player != null && player.isAllowed()) {
                story.add(Controls.button("Replay in the sandbox", "small", () -> player.open(struck, fabric)));
            }
        });
    }

    /// Half of a square: the diagonal is each fault alone.
    private Div table() {
        var table = new NativeTable();
        var head = new NativeTableRow(new NativeTableHeaderCell(""));
        found.faults().forEach(fault -> head.add(new NativeTableHeaderCell(fault.name())));
        table.getHead().add(head);
        for (int i = 0; i < found.faults().size(); i++) {
            var row = new NativeTableRow(
                    Tables.heading("row", found.faults().get(i).name()));
            for (int j = 0; j <= i; j++) {
                row.add(cell(found.faults().get(i), found.faults().get(j)));
            }
            table.getBody().add(row);
        }
        return Pieces.div("scroll", table);
    }

    private NativeTableCell cell(Fault one, Fault other) {
        var cell = new NativeTableCell();
        found.of(one, other)
                .ifPresentOrElse(
                        struck -> {
                            var brief = BrokenWords.brief(struck, breaker.limits());
                            var button = new NativeButton(brief, _ -> tell(struck));
                            button.setAriaLabel(
                                    struck.blow().story() + ": " + brief + (struck.broken() ? ", over the limit" : ""));
                            cell.add(button);
                            cell.addClassNames(BrokenWords.tone(struck), one.equals(other) ? "alone" : "pair");
                        },
                        () -> cell.addClassName("moot"));
        return cell;
    }

    private Div mends() {
        var list = new UnorderedList();
        int all = found.broken().size();
        found.mended().forEach(one -> {
            var left = Pieces.span("drop num", all + " to " + one.left());
            list.add(new ListItem(
                    new Span(one.mend().title()),
                    Pieces.span("price", one.mend().price()),
                    left));
        });
        var mends = Pieces.div("mends", new H3("Most effective mitigations"));
        if (found.mended().isEmpty()) {
            mends.add(new Paragraph(all == 0 ? "No mitigation is needed." : "None of the tested mitigations helps."));
        } else {
            mends.add(
                    Pieces.span("dim xs", "Failure scenarios that exceed the limit, before and after the mitigation"),
                    list);
        }
        return mends;
    }
}
