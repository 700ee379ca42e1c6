package io.faultline.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.notification.Notification;
import com.vaadin.flow.server.ErrorEvent;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;
import org.springframework.security.access.AccessDeniedException;

@ViewPackages(packages = "io.faultline.ui.field")
class OutageNotificationTest extends BrowserlessTest {
    private List<Notification> open() {
        return find(Notification.class).all();
    }

    @Test
    void aPageThatMeetsTheSameOutageEverySecondShowsOneNotification() {
        var outage = new ErrorEvent(new PSQLException("An I/O error occurred", PSQLState.CONNECTION_FAILURE));
        var faults = new Faults();

        faults.error(outage);
        faults.error(outage);
        assertThat(open()).hasSize(1);

        open().getFirst().close();
        faults.error(outage);
        faults.error(new ErrorEvent(new AccessDeniedException("no")));
        assertThat(open()).hasSize(2);
    }
}
