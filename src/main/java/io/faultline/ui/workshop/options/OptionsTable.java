package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.report.summary.DesignColumn;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.comparison.ComparisonCell;
import io.faultline.planning.result.comparison.ComparisonColumn;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.status.TodayColumn;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.price.PriceListDialog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Today and up to three designs in columns, with a row for each requirement and topic. The cells are kept until the
/// rows or columns change, so that the focus stays.
final class OptionsTable extends Div {
    private static final int TODAY = -1;

    /// The characters that fit on one line of a cell.
    private static final int SHORT_NOTE = 40;

    private final FlowState state;
    private final AddedOptions added;
    private final Consumer<FailedPart> removeFailure;
    private final Span pictured = Pieces.span("subject", "");
    private final Map<Integer, Column> columns = new LinkedHashMap<>();
    private final Map<ComparisonRow, RowHeader> headers = new LinkedHashMap<>();

    /// @param actions empty for today
    private record Column(ColumnHeader header, Map<ComparisonRow, OptionCell> cells, Optional<DesignActions> actions) {
        Stream<HtmlContainer> parts() {
            return Stream.of(Stream.of(header), cells.values().stream(), actions.stream())
                    .flatMap(parts -> parts);
        }
    }

    /// @param button empty if the row cannot be selected
    private record RowHeader(NativeTableRow row, Optional<NativeButton> button) {}

    OptionsTable(FlowState state, AddedOptions added, Consumer<FailedPart> removeFailure) {
        this.state = state;
        this.added = added;
        this.removeFailure = removeFailure;
        addClassNames("options-table", "flow-result");
    }

    /// Lays out the table, unless it has these rows and columns already.
    ///
    /// @param designs the indexes of the designs
    void arrange(List<ComparisonRow> rows, boolean withToday, List<Integer> designs) {
        List<Integer> keys = Stream.concat(Stream.of(TODAY).filter(_ -> withToday), designs.stream())
                .toList();
        if (keys.equals(List.copyOf(columns.keySet())) && rows.equals(List.copyOf(headers.keySet()))) {
            return;
        }
        columns.clear();
        headers.clear();
        var table = new NativeTable();
        table.getElement().setAttribute("aria-label", "Options");
        var head = new NativeTableRow(corner());
        var foot = new NativeTableRow(Pieces.in(new NativeTableHeaderCell("All requirements"), "row-header"));
        foot.getHeaderCells().getFirst().getElement().setAttribute("scope", "row");
        rows.forEach(row -> headers.put(row, rowHeader(row)));
        for (int key : keys) {
            Column column = column(key, rows);
            head.add(column.header());
            column.cells()
                    .forEach((row, cell) ->
                            Objects.requireNonNull(headers.get(row)).row().add(cell));
            foot.add(column.actions().<NativeTableCell>map(actions -> actions).orElseGet(NativeTableCell::new));
            // On a phone, this puts the cells of one column together.
            column.parts().forEach(part -> part.getStyle().set("order", String.valueOf(columns.size() + 1)));
            columns.put(key, column);
        }
        table.getHead().add(head);
        headers.values().forEach(header -> table.getBody().add(header.row()));
        table.getFoot().add(foot);
        getElement().setAttribute("data-columns", String.valueOf(keys.size()));
        removeAll();
        add(table);
    }

    private NativeTableCell corner() {
        return Pieces.in(
                new NativeTableCell(),
                "options-corner",
                new Div(new Span("The pictures show the selected row: "), pictured),
                Controls.link("Failure details", () -> FailureDetails.open(state)));
    }

    private Column column(int key, List<ComparisonRow> rows) {
        Map<ComparisonRow, OptionCell> cells = new LinkedHashMap<>();
        rows.forEach(row -> cells.put(row, new OptionCell(row)));
        var column = new Column(
                new ColumnHeader(),
                cells,
                key == TODAY ? Optional.empty() : Optional.of(new DesignActions(state, key, added)));
        column.parts().forEach(part -> part.addClassName(key == TODAY ? "is-today" : "is-design"));
        return column;
    }

    private RowHeader rowHeader(ComparisonRow row) {
        var header = Pieces.in(new NativeTableHeaderCell(), "row-header");
        header.getElement().setAttribute("scope", "row");
        Optional<NativeButton> button = row.failure()
                .map(part ->
                        Pieces.in(new NativeButton(row.title(), _ -> state.selectFailure(part.name())), "row-select"));
        header.add(button.<Component>map(known -> known).orElseGet(() -> new Span(row.title())), new Text(" "));
        if (row instanceof ComparisonRow.Requirement requirement) {
            header.add(Pieces.span("row-target", requirement.target()));
        } else if (row instanceof ComparisonRow.Failure(FailedPart part)) {
            NativeButton remove = Controls.link("Remove", () -> removeFailure.accept(part));
            remove.setAriaLabel("Remove: " + row.title());
            header.add(Pieces.span("row-target", "No target"), new Text(" "), remove);
        } else if (row == ComparisonRow.Topic.COST) {
            header.add(PriceListDialog.link(state));
        }
        return new RowHeader(new NativeTableRow(header), button);
    }

    /// Marks the rows of the failure that the pictures show.
    void markRows(FailedPart part) {
        pictured.setText(part == FailedPart.NONE ? "normal operation" : new ComparisonRow.Failure(part).title());
        headers.forEach((row, header) -> {
            boolean selected = row.failure().equals(Optional.of(part));
            header.row().setClassName("is-pictured", selected);
            header.button()
                    .ifPresent(button -> button.getElement().setAttribute("aria-pressed", String.valueOf(selected)));
        });
    }

    /// Fills the column of today.
    ///
    /// @param status of its simulation; may be empty
    void showToday(TodayColumn today, FailedPart part, String status) {
        Column column = Objects.requireNonNull(columns.get(TODAY));
        column.header().show(today, part, status);
        fill(column, today, row -> CellActions.ofToday(state, row, today.cell(row)));
    }

    void showDesign(int index, FailedPart part) {
        Column column = Objects.requireNonNull(columns.get(index));
        DesignResult design = state.summary().designs().get(index);
        var results = new DesignColumn(design, state.inputs().given().prices());
        column.header().show(design, state.summary().isRecommended(index), part, state.isSimulationStopped());
        fill(column, results, row -> CellActions.of(state, index, row));
        column.actions().orElseThrow().show(design);
        column.parts().forEach(cell -> cell.setClassName("selected", state.selectedIndex() == index));
    }

    /// A long note that the row above has too is not repeated, so that all requirements fit on the screen.
    private static void fill(
            Column column, ComparisonColumn results, Function<ComparisonRow, Optional<OptionCell.Action>> action) {
        String above = "";
        for (Map.Entry<ComparisonRow, OptionCell> entry : column.cells().entrySet()) {
            ComparisonCell cell = results.cell(entry.getKey());
            boolean repeated = cell.note().length() > SHORT_NOTE && cell.note().equals(above);
            entry.getValue()
                    .show(
                            results.name(),
                            repeated ? new ComparisonCell(cell.state(), cell.result(), "As in the row above") : cell,
                            action.apply(entry.getKey()));
            above = cell.note();
        }
    }

    /// Gives the focus to a design, if it has a column.
    void focus(int index) {
        Optional.ofNullable(columns.get(index)).flatMap(Column::actions).ifPresent(DesignActions::focus);
    }
}
