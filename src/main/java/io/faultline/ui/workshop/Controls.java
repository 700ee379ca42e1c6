package io.faultline.ui.workshop;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.DescriptionList;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.course.Question;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Small elements that all workshop pages use.
public final class Controls {

    private Controls() {}

    /// Creates a button with `btn` and the given CSS classes, which are separated by spaces.
    public static NativeButton button(String text, String classes, Runnable action) {
        return Pieces.in(new NativeButton(text, _ -> action.run()), "btn " + classes);
    }

    /// Returns a button that looks like a link.
    public static NativeButton link(String text, Runnable action) {
        return Pieces.in(new NativeButton(text, _ -> action.run()), "flow-link");
    }

    /// Returns a button that asks first. The same verb confirms.
    public static NativeButton confirming(String verb, String title, Supplier<String> effect, Runnable action) {
        return button(verb, "small", () -> new Question(title, effect.get(), "Cancel", verb, action).open());
    }

    public static Section section(String title, Component... content) {
        Section section = Pieces.section("workshop-block", new H2(title));
        section.add(content);
        return section;
    }

    public static Paragraph hint(String text) {
        return Pieces.in(new Paragraph(text), "dim");
    }

    public static UnorderedList list(List<String> items) {
        var list = new UnorderedList();
        items.forEach(item -> list.add(new ListItem(item)));
        return list;
    }

    public static NativeTable table(String... columns) {
        var table = new NativeTable();
        table.addClassNames("sheet", "workshop-table");
        var head = new NativeTableRow();
        Stream.of(columns).forEach(column -> head.add(new NativeTableHeaderCell(column)));
        table.getHead().add(head);
        return table;
    }

    /// Adds a row. A cell that is not a component is shown as text.
    public static NativeTableRow addRow(NativeTable table, Object... cells) {
        var row = new NativeTableRow();
        for (Object cell : cells) {
            row.add(
                    cell instanceof Component component
                            ? new NativeTableCell(component)
                            : new NativeTableCell(cell.toString()));
        }
        table.getBody().add(row);
        return row;
    }

    public static DescriptionList values(Map<String, String> byLabel) {
        var list = new DescriptionList();
        byLabel.forEach((label, value) ->
                list.add(new Div(new DescriptionList.Term(label), new DescriptionList.Description(value))));
        return list;
    }
}
