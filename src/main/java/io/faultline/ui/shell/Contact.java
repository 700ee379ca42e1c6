package io.faultline.ui.shell;

import com.vaadin.flow.component.UI;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.springframework.core.io.ClassPathResource;

/// Reconnects a page whose server is gone; the browser's half is `reconnect.js`. The page sends nothing extra
/// until its push connection closes or a request fails. Then it asks who answers at its address:
///
/// | Answer | The page |
/// |---|---|
/// | None, a proxy's error, or a server that is not ready | says so and asks again |
/// | Its own [ServerInstance], at once | stays; Vaadin reports a session that has ended |
/// | Its own instance after an outage | stays if its session is still there, and reloads if not |
/// | Another instance | reloads, which resumes the stored sign-in |
///
/// Loading a lab takes its attempt over. So a hidden tab waits until it is shown, and a page whose attempt was
/// opened elsewhere waits for a click or a key.
///
/// Text at the prompt survives the reload. Commands that were not acknowledged are listed, and never sent
/// again. For half-written answers see `Unsent` on the bench.
final class Contact {

    /// Runs in the page's head, before anything opens a socket.
    static final String SCRIPT = readScript();

    private Contact() {}

    static void keep(UI ui) {
        ui.getPage().executeJs("window.faultlineConnection.attach($0)", ui.getUIId());
    }

    private static String readScript() {
        try {
            return new ClassPathResource("reconnect.js", Contact.class).getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }
}
