package io.faultline.ui.course;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.account.person.Person;
import io.faultline.ui.shell.start.StartPageBanner;
import io.faultline.upkeep.ServerWarnings;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Shows the server's warnings to instructors on the page on which they arrive after signing in.
@SpringComponent
@NullMarked
final class StartPageWarnings implements StartPageBanner {
    private final Optional<ServerWarnings> server;

    StartPageWarnings(Optional<ServerWarnings> server) {
        this.server = server;
    }

    @Override
    public Optional<Component> createFor(Person person) {
        return server.filter(
                        warnings -> person.isInstructor() && !warnings.current().isEmpty())
                .map(warnings -> {
                    var banner = new ServerWarningBanner(warnings::current, person.isAdministrator());
                    banner.refresh();
                    return banner;
                });
    }
}
