package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.Composite;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.account.Admission;
import io.faultline.account.SignInResult;
import io.faultline.course.enrollment.Joining;
import java.util.function.BiConsumer;

/// Class code, name and return key; the second value says whether to remember the computer. Which of the three was
/// wrong is not said.
final class ComeBackForm extends Composite<Div> {

    private final TextField code = Doorway.text("Class code", "off");
    private final TextField name = Doorway.text("Your name", "name");
    private final TextField key = Doorway.text("Recovery phrase", "off");
    private final RememberMe remember = new RememberMe();
    private final Joining joining;
    private final BiConsumer<Admission, Boolean> in;

    ComeBackForm(Joining joining, String givenCode, String givenName, BiConsumer<Admission, Boolean> in) {
        this.joining = joining;
        this.in = in;
        code.addClassName("code");
        code.setPlaceholder("___-___");
        code.setValue(givenCode);
        name.setValue(givenName);
        key.setHelperText("Four words separated by spaces or hyphens; not case-sensitive. If you have lost it, "
                + "ask your instructor for a new sign-in code.");
        key.setPlaceholder("amber-kettle-north-violin");
        var first = givenCode.isEmpty() ? code : givenName.isEmpty() ? name : key;
        first.setAutofocus(true);
        getContent().add(Doorway.form(new NativeButton("Sign in", _ -> comeBack()), code, name, key, remember));
    }

    private void comeBack() {
        Doorway.clear(code, name, key);
        boolean complete = Doorway.isFilled(key, "Enter your four-word recovery phrase.")
                & Doorway.isFilled(name, "Enter the name that you joined with.")
                & Doorway.isFilled(code, "Enter your class code.");
        if (!complete) {
            return;
        }
        switch (joining.comeBack(code.getValue(), name.getValue(), key.getValue(), Arrival.address())) {
            case SignInResult.SignedIn(var admission) -> in.accept(admission, remember.getValue());
            case SignInResult.WrongNameOrSecret _ ->
                Doorway.fault(key, "The class code, name or recovery phrase is incorrect. Check all three.");
            case SignInResult.Unreadable(var reason) -> Doorway.fault(key, reason);
            case SignInResult.TooSoon(var seconds) -> Doorway.fault(key, Doorway.tooSoon(seconds));
        }
    }
}
