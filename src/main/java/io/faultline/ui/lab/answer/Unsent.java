package io.faultline.ui.lab.answer;

import com.vaadin.flow.component.textfield.TextFieldBase;
import com.vaadin.flow.data.value.ValueChangeMode;
import java.util.function.Consumer;

/// Tells each second what is being typed. While the server cannot be reached the browser's tab keeps it, and brings it
/// back when the page is loaded again.
final class Unsent {
    private static final int EVERY_MILLIS = 1_000;

    private static final String KEEP = """
            const tab = (does) => { try { return does(sessionStorage); } catch (closed) { return null; } };
            const key = 'faultline.typed' + location.pathname + '#' + $0;
            if (!this.arrived) {
              this.addEventListener('input', () => tab(kept => kept.setItem(key, this.value)));
              this.arrived = text => tab(kept => kept.getItem(key) === text && kept.removeItem(key));
            }
            const unsent = tab(kept => kept.getItem(key));
            if (unsent !== null && unsent !== this.value && !this.readonly) {
              this.value = unsent;
              this.dispatchEvent(new Event('input'));
            }""";

    private Unsent() {}

    static <F extends TextFieldBase<F, String>> void keep(F field, String check, Consumer<String> draft) {
        field.setValueChangeMode(ValueChangeMode.TIMEOUT);
        field.setValueChangeTimeout(EVERY_MILLIS);
        field.addAttachListener(attach -> field.getElement().executeJs(KEEP, check));
        field.addValueChangeListener(change -> {
            if (change.isFromClient()) {
                draft.accept(change.getValue());
                field.getElement().executeJs("this.arrived?.($0)", change.getValue());
            }
        });
    }
}
