package io.faultline.ui.builder;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.blueprint.edit.EnvironmentItem;
import io.faultline.blueprint.edit.InvalidEditException;
import io.faultline.blueprint.edit.ItemKind;
import io.faultline.ui.course.Told;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Lists the items of one kind, with buttons to add, edit and remove them.
final class ItemSection extends Section {

    private final ItemKind kind;
    private final Consumer<EnvironmentItem> onEdit;
    private final Consumer<EnvironmentItem> onRemove;
    private final NativeButton addButton;
    private final Span count = new Span();
    private final Told message = new Told();
    private final UnorderedList list = new UnorderedList();
    private final Paragraph empty;
    private final List<ItemRow> rows = new ArrayList<>();

    /// Creates the section. It shows the [InvalidEditException] that a listener throws.
    ItemSection(ItemKind kind, Runnable onAdd, Consumer<EnvironmentItem> onEdit, Consumer<EnvironmentItem> onRemove) {
        this.kind = kind;
        this.onEdit = onEdit;
        this.onRemove = onRemove;
        addButton = BuilderControls.button("Add " + kind.noun(), () -> attempt(onAdd), "small");
        empty = BuilderControls.note(ItemDescriptions.whenEmpty(kind));
        count.addClassNames("dim", "xs", "grow");
        getElement().setAttribute("aria-label", ItemDescriptions.heading(kind));
        add(new Header(new H2(ItemDescriptions.heading(kind)), count, addButton), message, list, empty);
    }

    /// Shows the items. Rows are reused, so that a dialog can return the focus to the button that opened it.
    void show(List<EnvironmentItem> items) {
        while (rows.size() > items.size()) {
            list.remove(rows.removeLast());
        }
        for (EnvironmentItem item : items) {
            if (item.index() == rows.size()) {
                rows.add(new ItemRow(item));
                list.add(rows.getLast());
            }
            rows.get(item.index()).show(item);
        }
        count.setText(items.size() + " (limit " + kind.limit() + ")");
        empty.setVisible(items.isEmpty());
        message.hush();
    }

    void attempt(Runnable action) {
        try {
            action.run();
        } catch (InvalidEditException refused) {
            message.refuse("Nothing was changed.", refused.reason());
            message.getElement().executeJs("this.scrollIntoView({block: 'center'})");
        }
    }

    void focusAddButton() {
        addButton.focus();
    }

    private final class ItemRow extends ListItem {

        private final H3 name = new H3();
        private final Paragraph summary = BuilderControls.note("");
        private final NativeButton edit;
        private final NativeButton remove;
        private EnvironmentItem item;

        ItemRow(EnvironmentItem first) {
            item = first;
            edit = BuilderControls.button("Edit", () -> onEdit.accept(item), "small");
            remove = BuilderControls.button("Remove", () -> attempt(() -> onRemove.accept(item)), "small", "quiet");
            this.add(new Div(name, summary), BuilderControls.actions(edit, remove));
        }

        void show(EnvironmentItem next) {
            item = next;
            name.setText(item.name());
            summary.setText(ItemDescriptions.summary(item));
            edit.setAriaLabel("Edit " + kind.noun() + " " + item.name());
            remove.setAriaLabel("Remove " + kind.noun() + " " + item.name());
        }
    }
}
