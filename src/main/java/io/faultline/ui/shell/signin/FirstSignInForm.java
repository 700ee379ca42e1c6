package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.Composite;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.course.classes.FirstSignInResult;
import io.faultline.course.enrollment.Joining;
import java.util.function.Consumer;

/// Asks for a one-time sign-in code. Only confirming the phrase uses it up, so a mail scanner does no harm.
final class FirstSignInForm extends Composite<Div> {

    private final TextField code = Doorway.text("Sign-in code", "off");
    private final Joining joining;
    private final Consumer<FirstSignInResult.Accepted> onAccepted;

    FirstSignInForm(Joining joining, String givenCode, Consumer<FirstSignInResult.Accepted> onAccepted) {
        this.joining = joining;
        this.onAccepted = onAccepted;
        code.addClassName("sign-in-code");
        code.setPlaceholder("____-____-____-____");
        code.setValue(givenCode);
        code.setAutofocus(true);
        code.setHelperText("It works once. If you have lost it, ask your instructor for a new one.");
        getContent().add(Doorway.form(new NativeButton("Continue", _ -> submit()), code));
    }

    private void submit() {
        Doorway.clear(code);
        if (!Doorway.isFilled(code, "Enter your sign-in code.")) {
            return;
        }
        switch (joining.firstSignIn(code.getValue(), Arrival.address())) {
            case FirstSignInResult.Accepted accepted -> onAccepted.accept(accepted);
            case FirstSignInResult.Refused(var reason) -> Doorway.fault(code, reason);
            case FirstSignInResult.TooSoon(var seconds) -> Doorway.fault(code, Doorway.tooSoon(seconds));
        }
    }
}
