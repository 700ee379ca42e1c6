package io.faultline.ui.authoring;

import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.authoring.AuthoringException;
import java.util.function.Consumer;

/// Asks for one line of text. It stays open and shows the reason if the action throws an [AuthoringException].
final class NameDialog extends Dialog {
    private final TextField field;

    NameDialog(String title, String label, String verb, Consumer<String> action) {
        addClassName("lab-dialog");
        setHeaderTitle(title);
        field = new TextField(label);
        field.setWidthFull();
        field.setAutofocus(true);
        field.setManualValidation(true);
        field.setValueChangeMode(ValueChangeMode.EAGER);
        add(field);
        var confirm = Controls.button(verb, () -> submit(action), "primary");
        confirm.addClickShortcut(Key.ENTER).listenOn(field);
        getFooter().add(Controls.button("Cancel", this::close), confirm);
    }

    TextField field() {
        return field;
    }

    private void submit(Consumer<String> action) {
        if (!isOpened()) {
            return; // A second click must not repeat the action.
        }
        try {
            action.accept(field.getValue());
            close();
        } catch (AuthoringException refused) {
            field.setErrorMessage(refused.reason());
            field.setInvalid(true);
            field.focus();
        }
    }
}
