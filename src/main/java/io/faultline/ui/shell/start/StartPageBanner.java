package io.faultline.ui.shell.start;

import com.vaadin.flow.component.Component;
import io.faultline.account.person.Person;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A message that another part of the application puts at the top of the start page.
@NullMarked
public interface StartPageBanner {
    /// Creates the message for the person who is signed in, if there is one.
    Optional<Component> createFor(Person person);
}
