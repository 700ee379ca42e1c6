package io.faultline.ui.messages;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/// A list of messages that keeps the rows of unchanged items, so that an update does not move the keyboard focus.
@StyleSheet("messages.css")
public final class MessageList<T> extends UnorderedList {

    private final Function<T, ListItem> renderer;
    private final Map<T, ListItem> rows = new HashMap<>();

    public MessageList(Function<T, ListItem> renderer) {
        this.renderer = renderer;
        addClassName("message-list");
    }

    /// Shows distinct items. Those that are shown already must keep their order.
    public void show(List<T> items) {
        Set<T> gone = new HashSet<>(rows.keySet());
        items.forEach(gone::remove);
        gone.forEach(item -> remove(Objects.requireNonNull(rows.remove(item))));
        for (int i = 0; i < items.size(); i++) {
            if (!rows.containsKey(items.get(i))) {
                addComponentAtIndex(i, rows.computeIfAbsent(items.get(i), renderer));
            }
        }
    }

    /// Creates a row, in which the message stays plain text.
    public static ListItem createRow(Span heading, String message, Component... actions) {
        heading.addClassName("message-heading");
        var buttons = new Div(actions);
        buttons.addClassName("act");
        return new ListItem(heading, buttons, new Paragraph(message));
    }

    /// Formats the time of a message in the browser's time zone, without the year.
    public static String formatTime(Instant time) {
        return LocalTimes.ofBrowser().words(time, time);
    }

    public static NativeButton createButton(String text, Runnable action) {
        var button = new NativeButton(text, _ -> action.run());
        button.addClassNames("btn", "small");
        return button;
    }
}
