package io.faultline.ui.shell.start;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The collapsed rest of a list, whose items are built when it is first expanded.
@NullMarked
final class ExpandableList {
    private ExpandableList() {}

    static NativeDetails of(String summary, Supplier<Stream<ListItem>> items) {
        var list = new UnorderedList();
        var details = new NativeDetails(summary, list);
        details.addToggleListener(_ -> {
            if (list.getComponentCount() == 0) {
                items.get().forEach(list::add);
            }
        });
        return details;
    }
}
