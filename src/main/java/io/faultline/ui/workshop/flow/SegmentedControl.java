package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A row of buttons of which one is selected.
public final class SegmentedControl<T> extends Div {

    private final Function<T, String> label;
    private final Consumer<T> chosen;
    private final Map<T, NativeButton> buttons = new LinkedHashMap<>();
    private @Nullable T value;

    public SegmentedControl(String ariaLabel, Function<T, String> label, Consumer<T> chosen) {
        this.label = label;
        this.chosen = chosen;
        addClassName("flow-segments");
        getElement().setAttribute("role", "group").setAttribute("aria-label", ariaLabel);
    }

    /// Replaces the buttons unless the items are the same, so that focus stays.
    public void setItems(List<T> items) {
        if (!items.equals(List.copyOf(buttons.keySet()))) {
            removeAll();
            buttons.clear();
            for (T item : items) {
                var button = new NativeButton(label.apply(item), _ -> {
                    setValue(item);
                    chosen.accept(item);
                });
                buttons.put(item, button);
                add(button);
            }
            setValue(value);
        }
    }

    /// Selects an item without calling the listener.
    public void setValue(@Nullable T selected) {
        value = selected;
        buttons.forEach((item, button) ->
                button.getElement().setAttribute("aria-pressed", String.valueOf(item.equals(selected))));
    }
}
