package io.faultline.ui.authoring;

import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/// A labeled native `select`, which needs nothing from the frontend bundle.
final class NativeChoice<T> extends NativeLabel {
    private final Element select = new Element("select");
    private final Function<T, String> labels;
    private List<T> items = List.of();

    NativeChoice(String label, Function<T, String> labels) {
        this.labels = labels;
        addClassName("native-choice");
        add(new Span(label));
        select.setAttribute("aria-label", label);
        select.addPropertyChangeListener("value", "change", _ -> {});
        getElement().appendChild(select);
    }

    /// Offers the items, and selects the first unless they are the same as before.
    void setItems(List<T> offered) {
        if (offered.equals(items)) {
            return;
        }
        items = offered;
        select.removeAllChildren();
        for (int i = 0; i < items.size(); i++) {
            select.appendChild(new Element("option")
                    .setAttribute("value", String.valueOf(i))
                    .setText(labels.apply(items.get(i))));
        }
        select.setProperty("value", "0");
    }

    Optional<T> getValue() {
        return IntStream.range(0, items.size())
                .filter(i -> String.valueOf(i).equals(select.getProperty("value")))
                .mapToObj(items::get)
                .findFirst();
    }

    void onChange(Runnable listener) {
        select.addPropertyChangeListener("value", _ -> listener.run());
    }
}
