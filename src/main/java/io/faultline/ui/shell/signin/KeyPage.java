package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.account.credentials.ReturnKey;
import io.faultline.account.person.Person;
import io.faultline.course.classes.JoinCode;
import java.util.Optional;
import java.util.function.Consumer;

/// The only time that a return key is seen.
final class KeyPage extends Div {

    /// @param classCode present after a sign-in code: that learner has not typed it, and signing in again asks
    ///     for it. Their phrase is stored only when they confirm.
    KeyPage(Person learner, ReturnKey key, Optional<JoinCode> classCode, Consumer<Boolean> goOn) {
        addClassName("key-page");
        var remember = new RememberMe();
        var on = new NativeButton("I have written it down", _ -> goOn.accept(remember.getValue()));
        on.addClassNames("btn", "primary", "big");
        var words = new KeyWords(key, on);
        words.addComponentAtIndex(1, remember);
        String needed = classCode
                .map(code -> "the class code " + code.printed() + " and these four words")
                .orElse("these four words");
        String pending = classCode.isPresent() ? " They work only after you confirm below." : "";
        add(new Doorway("Save your recovery phrase")
                .say("You need " + needed + " to sign in as " + learner.name() + " again, on any computer. "
                        + "Write them down now: they are shown only once and cannot be retrieved." + pending)
                .put(words));
        words.readFirst();
    }
}
