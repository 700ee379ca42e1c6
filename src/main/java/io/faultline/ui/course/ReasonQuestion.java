package io.faultline.ui.course;

import com.vaadin.flow.component.textfield.TextArea;
import com.vaadin.flow.data.value.ValueChangeMode;
import java.util.Optional;
import java.util.function.Function;

/// Asks before something that others will want to know the reason of. It stays open, with what was typed, when
/// the answer is no.
public final class ReasonQuestion {

    private static final int LONGEST = 2_000;

    private final Question dialog;

    /// @param act given the reason; says why nothing was done, if nothing was
    public ReasonQuestion(String title, String text, String no, String yes, Function<String, Optional<String>> act) {
        var reason = new TextArea("Reason");
        reason.setHelperText("Visible to the affected learners");
        reason.setMaxLength(LONGEST);
        reason.setWidthFull();
        reason.setValueChangeMode(ValueChangeMode.EAGER);
        reason.setManualValidation(true);
        reason.addValueChangeListener(_ -> reason.setInvalid(false));
        dialog = new Question(title, text, no, yes, () -> {}).withField(reason, () -> {
            Optional<String> error = act.apply(reason.getValue());
            error.ifPresent(message -> {
                reason.setErrorMessage(message);
                reason.setInvalid(true);
                reason.focus();
            });
            return error.isEmpty();
        });
    }

    public void open() {
        dialog.open();
    }
}
