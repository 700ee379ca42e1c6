package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.Advice;
import io.faultline.advisor.Crossing;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Finding.About;
import io.faultline.advisor.Processor;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.environment.Tables;
import java.util.List;

/// Which processor may follow which: each cell is what a rule says of a running machine that goes from the one to the
/// other.
public final class Crossings extends Div {

    private final Explained explained;

    public Crossings(Advice advice, Explained explained) {
        this.explained = explained;
        addClassName("crossings");
        var findings = advice.findings(About.PROCESSORS);
        setVisible(!findings.isEmpty());

        if (!advice.crossings().isEmpty()) {
            add(Pieces.div("scroll", table(advice.crossings())));
        }
        add(new FindingList(findings, explained));
    }

    private NativeTable table(List<Crossing> crossings) {
        var kinds = crossings.stream().map(Crossing::from).distinct().toList();
        var table = new NativeTable();
        table.addClassName("cpu");
        table.getElement().setAttribute("aria-label", "Live migration between processors");
        var head = new NativeTableRow(Tables.heading("col", "Source / destination"));
        kinds.forEach(kind -> head.add(Tables.heading("col", kind.words())));
        table.getHead().add(head);
        for (var from : kinds) {
            var row = new NativeTableRow(Tables.heading("row", from.words()));
            kinds.forEach(to -> row.add(cell(crossings, from, to)));
            table.getBody().add(row);
        }
        return table;
    }

    private NativeTableCell cell(List<Crossing> crossings, Processor from, Processor to) {
        return crossings.stream()
                .filter(one -> one.from().equals(from) && one.to().equals(to))
                .findFirst()
                .map(one -> new NativeTableCell(button(one.finding(), from, to)))
                .orElseGet(() -> Pieces.in(new NativeTableCell(), "self"));
    }

    private NativeButton button(Finding finding, Processor from, Processor to) {
        var button = new NativeButton("", _ -> explained.open(finding));
        button.add(StatusIcon.of(finding.weight()).sign(), new Span(word(finding, from, to)));
        button.setAriaLabel("From " + from.words() + " to " + to.words() + ": " + word(finding, from, to));
        return button;
    }

    private static String word(Finding finding, Processor from, Processor to) {
        return switch (finding.weight()) {
            case GOOD -> "Supported";
            case COST -> "In compatibility mode";
            case UNKNOWN -> "Unknown";
            case BAD -> from.maker() == to.maker() ? "Needs compatibility mode" : "Offline only";
        };
    }
}
