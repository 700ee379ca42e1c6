package io.faultline.ui.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.notification.Notification;
import com.vaadin.flow.server.ErrorEvent;
import com.vaadin.flow.server.ErrorHandler;
import com.vaadin.flow.server.communication.MetadataWriter;
import io.faultline.account.access.GuestLimitException;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.database.DatabaseUnavailableException;
import io.faultline.ui.admission.BusyPage;
import io.faultline.workbench.model.RestrictedException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.catalina.connector.ClientAbortException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.security.access.AccessDeniedException;

/// A click of somebody met a fault of ours, or a service's no. The screen stays, and says so.
final class Faults implements ErrorHandler {

    private static final Logger LOG = LoggerFactory.getLogger(Faults.class);
    private static final AtomicLong REPORTS = new AtomicLong();
    private static final int SHOWN_MILLIS = 12_000;
    private static final int MAX_CAUSES = 20;

    private record Shown(Notification notice, String text) {}

    @Override
    public void error(ErrorEvent event) {
        if (isClientDisconnect(event.getThrowable())
                || PushConnections.isLostConnection(event.getThrowable())
                || isResponseToClosedPage(event.getThrowable())) {
            LOG.debug("The client disconnected before the response was complete");
            return;
        }
        if (event.getThrowable() instanceof ClassPermissionException refusal) {
            show("error", "Nothing was changed.", String.valueOf(refusal.getMessage()));
            return;
        }
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(event.getThrowable());
        if (cause instanceof ServerBusyException) {
            show("error", BusyPage.TITLE, "Nothing was changed. Try again in a few seconds.");
            return;
        }
        if (cause instanceof RestrictedException restricted) {
            show("error", "Not available right now", String.valueOf(restricted.getMessage()));
            return;
        }
        if (event.getThrowable() instanceof AccessDeniedException) {
            show("error", "You do not have permission to do this.", "Nothing was changed.");
            return;
        }
        if (event.getThrowable() instanceof GuestLimitException limit) {
            show("error", GuestLimitException.TITLE, String.valueOf(limit.getMessage()));
            return;
        }
        var outage = DatabaseUnavailableException.notice(event.getThrowable());
        if (outage.isPresent()) {
            show("error", outage.get().title(), outage.get().text());
            return;
        }
        var where = event.getComponent()
                .map(Component::getClass)
                .map(Class::getSimpleName)
                .orElse("a request");
        var report = report(where, event.getThrowable());
        show("ours", "An internal error occurred.", "Details are in the server log under " + report + ".");
    }

    /// Goes by the type, because a connection to a database or a platform can also fail with "Broken pipe".
    private static boolean isClientDisconnect(Throwable fault) {
        return Stream.iterate(fault, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(ClientAbortException.class::isInstance);
    }

    /// Vaadin cannot write the response for a page whose session has ended during the request, as it does when another
    /// tab signs in as someone else.
    static boolean isResponseToClosedPage(Throwable fault) {
        StackTraceElement[] frames = fault.getStackTrace();
        return fault instanceof NullPointerException
                && frames.length > 0
                && frames[0].getClassName().equals(MetadataWriter.class.getName());
    }

    /// Logs a fault under a short name, which the visitor can tell to whoever runs the server.
    static String report(String where, Throwable fault) {
        var name = "report " + REPORTS.incrementAndGet();
        LOG.error("{}: unhandled error in {}", name, where, fault);
        return name;
    }

    private static void show(String kind, String title, String text) {
        UI ui = UI.getCurrent();
        if (ui == null) {
            return;
        }
        // A page that polls meets the same outage every second.
        Shown last = ComponentUtil.getData(ui, Shown.class);
        if (last != null && last.notice().isOpened() && last.text().equals(text)) {
            return;
        }
        var told = new Div(new Span(title), new Paragraph(text));
        told.addClassNames("told", kind);
        told.getElement().setAttribute("role", "alert");
        var notice = new Notification(told);
        notice.setDuration(SHOWN_MILLIS);
        notice.setPosition(Notification.Position.BOTTOM_START);
        notice.open();
        ComponentUtil.setData(ui, Shown.class, new Shown(notice, text));
    }
}
