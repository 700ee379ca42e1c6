package io.faultline.ui.environment;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Span;
import io.faultline.ui.advisor.element.Pieces;
import java.util.List;

/// Builds plain tables.
public final class Tables {

    private Tables() {}

    /// @param scope `col` or `row`
    static NativeTableHeaderCell heading(String scope, Component... content) {
        var cell = new NativeTableHeaderCell(content);
        cell.getElement().setAttribute("scope", scope);
        return cell;
    }

    public static NativeTableHeaderCell heading(String scope, String text) {
        return heading(scope, new Span(text));
    }

    static NativeTable table(String className, List<String> columns) {
        var table = new NativeTable();
        table.addClassNames("result-table", className);
        NativeTableRow head = table.getHead().addRow();
        columns.forEach(column -> head.add(heading("col", column)));
        return table;
    }

    /// Returns a frame in which a wide table scrolls, also by keyboard.
    public static Div scrolling(String label, NativeTable table) {
        Div frame = Pieces.div("table-frame", table);
        frame.getElement()
                .setAttribute("role", "region")
                .setAttribute("aria-label", label)
                .setAttribute("tabindex", "0");
        return frame;
    }

    static NativeButton button(String text, Runnable action) {
        var button = new NativeButton(text, _ -> action.run());
        button.addClassNames("btn", "small");
        return button;
    }
}
