package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.Composite;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.enrollment.Joining;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Class code and name; what is wrong stands beside the field.
final class JoinForm extends Composite<Div> {

    private final TextField code = Doorway.text("Class code", "off");
    private final TextField name = Doorway.text("Your name", "name");
    private final NativeButton thatIsMe = new NativeButton("Sign in with my recovery phrase");
    private final Joining joining;
    private final Consumer<JoinResult.Joined> in;

    JoinForm(Joining joining, String givenCode, Consumer<JoinResult.Joined> in, BiConsumer<String, String> comeBack) {
        this.joining = joining;
        this.in = in;
        code.addClassName("code");
        code.setPlaceholder("___-___");
        code.setValue(givenCode);
        code.setAutofocus(givenCode.isEmpty());
        name.setAutofocus(!givenCode.isEmpty());
        name.setHelperText("Up to 40 characters. It must be unique in your class.");
        thatIsMe.addClassNames("btn", "quiet");
        thatIsMe.setVisible(false);
        thatIsMe.addClickListener(_ -> comeBack.accept(code.getValue(), name.getValue()));
        getContent().add(Doorway.form(new NativeButton("Join", _ -> join()), code, name), thatIsMe);
    }

    private void join() {
        Doorway.clear(code, name);
        thatIsMe.setVisible(false);
        boolean complete =
                Doorway.isFilled(name, "Enter your name.") & Doorway.isFilled(code, "Enter your class code.");
        if (!complete) {
            return;
        }
        switch (joining.join(code.getValue(), name.getValue(), Arrival.address())) {
            case JoinResult.Joined joined -> in.accept(joined);
            case JoinResult.UnknownCode _ ->
                Doorway.fault(
                        code,
                        "No class has this code. A class code has six characters, such as K4R-DV7. Ask your "
                                + "instructor whether it has changed.");
            case JoinResult.RosterOnly _ ->
                Doorway.fault(
                        code,
                        "Only people on the roster can join this class. Select “I have a sign-in code” and enter the "
                                + "personal code from your instructor.");
            case JoinResult.TooSoon(var seconds) -> Doorway.fault(code, Doorway.tooSoon(seconds));
            case JoinResult.ClassClosed(var className) ->
                Doorway.fault(code, "The class “" + className + "” is closed to new learners.");
            case JoinResult.ClassFull(var most) ->
                Doorway.fault(
                        code, "This class has reached its limit of " + most + " learners. Contact your instructor.");
            case JoinResult.BadName(var reason) -> Doorway.fault(name, reason);
            case JoinResult.NameTaken _ -> {
                Doorway.fault(
                        name,
                        "This name is already used in this class. If that is not you, add an initial or a last name.");
                thatIsMe.setVisible(true);
            }
        }
    }
}
