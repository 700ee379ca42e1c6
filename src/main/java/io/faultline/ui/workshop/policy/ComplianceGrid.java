package io.faultline.ui.workshop.policy;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.ComplianceTable;
import io.faultline.planning.result.compliance.ComplianceTable.Column;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Shows each limit, what it requires, and what each cluster or design has.
@StyleSheet("flow-policy.css")
public final class ComplianceGrid extends Div {

    private static final int COLUMNS_THAT_FIT = 6;

    private final BiConsumer<Column, ComplianceRow> open;
    private ComplianceTable shown = new ComplianceTable(List.of());

    /// @param open shows the details of a cell
    public ComplianceGrid(BiConsumer<Column, ComplianceRow> open) {
        this.open = open;
        addClassName("compliance");
    }

    /// Draws the table, unless it is unchanged: one of its cells may have the focus.
    public void show(ComplianceTable compliance) {
        if (compliance.equals(shown)) {
            return;
        }
        shown = compliance;
        NativeTable table = Controls.table(Stream.concat(
                        Stream.of("Limit", "Required"),
                        compliance.columns().stream().map(Column::name))
                .toArray(String[]::new));
        for (int index = 0; index < compliance.limits().size(); index++) {
            ComplianceRow limit = compliance.limits().get(index);
            List<Object> cells = new ArrayList<>(List.of(limit.title(), limit.required()));
            for (Column column : compliance.columns()) {
                cells.add(cell(column, column.compliance().rows().get(index)));
            }
            Controls.addRow(table, cells.toArray());
        }
        removeAll();
        if (compliance.columns().size() > COLUMNS_THAT_FIT) {
            add(Controls.hint(
                    "Scroll sideways to see all " + compliance.columns().size() + "."));
        }
        add(Tables.scrolling("Compliance with the policy", table));
    }

    private Component cell(Column column, ComplianceRow row) {
        NativeButton cell = Pieces.in(new NativeButton("", _ -> open.accept(column, row)), "compliance-cell");
        cell.add(StatusIcon.of(row.state()).sign(), new Span(row.result()));
        cell.setAriaLabel(row.title() + ", " + column.name() + ": " + row.result());
        cell.setClassName("down", row.state() == ComplianceState.VIOLATES);
        return cell;
    }
}
