package io.faultline.ui.advisor.form;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Div;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.text.Spoken;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A checkbox for each type that a policy can allow. With none selected, any type is allowed.
final class AllowedTypesInput<T> extends Div {

    private final Map<T, Checkbox> boxes = new LinkedHashMap<>();

    AllowedTypesInput(String label, List<T> types) {
        addClassName("purchases");
        getElement().setAttribute("role", "group").setAttribute("aria-label", label);
        types.forEach(type -> boxes.put(type, new Checkbox(Spoken.title(type.toString()))));
        Div items = Pieces.div("items");
        boxes.values().forEach(items::add);
        add(Pieces.span("dim", label + " (select none to allow any)"), items);
    }

    void show(List<T> allowed) {
        boxes.forEach((type, box) -> box.setValue(allowed.contains(type)));
    }

    List<T> value() {
        return boxes.entrySet().stream()
                .filter(box -> box.getValue().getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
