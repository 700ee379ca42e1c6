package io.faultline.ui.advisor;

import java.util.Comparator;
import com.vaadin.flow.component.Component;
import java.util.function.Consumer;
import com.vaadin.flow.component.html.Div;
import java.util.List;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import io.faultline.advisor.Need;
import io.faultline.assessment.RequirementVerdict;
import com.vaadin.flow.component.html.Span;
import java.util.stream.Stream;
import com.vaadin.flow.component.html.UnorderedList;

/// One row per requirement: its targets, the expected and the simulated RPO and RTO, and the verdict.
final class RequirementsTable extends NativeTable {

    /// Above this many rows the worst come first, and the rest are left to the decision record.
    private static final int MOST_ROWS = 200;

    private static final List<String> COLUMNS = List.of("Requirement", "Target", "Expected", "Simulated", "Verdict");

    /// @param showRuns opens the runs of a need
    RequirementsTable(List<RequirementVerdict> verdicts, Consumer<Need> showRuns) {
        addClassName("requirements");
        getElement().setAttribute("aria-label", "Requirements");
        NativeTableRow head = new NativeTableRow();
        COLUMNS.forEach(column -> head.add(header("col", new Span(column))));
        getHead().add(head);
        Stream<RequirementVerdict> rows = verdicts.stream();
        if (verdicts.size() > MOST_ROWS) {
            rows = rows.sorted(Comparator.comparing(RequirementVerdict::state).reversed()).limit(MOST_ROWS);
            setCaptionText("The " + MOST_ROWS + " worst of " + verdicts.size() + " requirements. The decision record lists all.");
        }
        rows.forEach(verdict -> getBody().add(row(verdict, showRuns)));
    }

    private static NativeTableRow row(RequirementVerdict verdict, Consumer<Need> showRuns) {
        NativeTableCell simulated = cell(3, figures(VerdictText.simulated(verdict)));
        if (verdict.isSimulated()) {
            NativeButton runs = new NativeButton(VerdictText.runs(verdict), _ -> showRuns.accept(verdict.need()));
            runs.addClassName("linkish");
            runs.setAriaLabel(VerdictText.runs(verdict) + ". Show the runs for " + VerdictText.requirement(verdict));
            simulated.add(runs);
            simulated.setClassName("missed", verdict.simulated().orElseThrow().missed() > 0);
        }
        verdict.simulated().ifPresent(result -> simulated.add(note(result.note())));
        NativeTableCell result = cell(4, new VerdictBadge(verdict.state(), VerdictText.verdict(verdict)));
        List<String> details = VerdictText.details(verdict);
        if (!details.isEmpty()) {
            result.add(new UnorderedList(details.stream().map(ListItem::new).toArray(ListItem[]::new)));
        }
        return new NativeTableRow(
                header("row", new Span(VerdictText.requirement(verdict)), note(VerdictText.technology(verdict))),
                cell(1, figures(VerdictText.target(verdict))),
                cell(2, figures(VerdictText.expected(verdict)), note(VerdictText.phases(verdict))),
                simulated,
                result);
    }

    /// Puts RPO and RTO on lines of their own.
    private static Div figures(String text) {
        return Pieces.div("figures", Stream.of(text.split(", ", -1)).map(Span::new).toArray(Component[]::new));
    }

    private static Span note(String text) {
        Span note = Pieces.span("note", text);
        note.setVisible(!text.isEmpty());
        return note;
    }

    private static NativeTableCell cell(int column, Component... content) {
        NativeTableCell cell = new NativeTableCell(content);
        cell.getElement().setAttribute("data-column", COLUMNS.get(column));
        return cell;
    }

    private static NativeTableHeaderCell header(String scope, Component... content) {
        NativeTableHeaderCell header = new NativeTableHeaderCell(content);
        header.getElement().setAttribute("scope", scope);
        return header;
    }
}
