package io.faultline.ui.shell;

import com.vaadin.flow.server.CustomizedSystemMessages;
import com.vaadin.flow.server.ServiceInitEvent;
import com.vaadin.flow.server.SystemMessages;
import com.vaadin.flow.server.VaadinServiceInitListener;
import com.vaadin.flow.server.VaadinSession;
import com.vaadin.flow.server.WrappedSession;
import com.vaadin.flow.spring.annotation.SpringComponent;

/// What the browser says when its session is gone, and who hears of faults.
@SpringComponent
class SessionWords implements VaadinServiceInitListener {

    @Override
    public void serviceInit(ServiceInitEvent event) {
        var service = event.getSource();
        service.setSystemMessagesProvider(_ -> words());
        service.addSessionInitListener(init -> {
            VaadinSession session = init.getSession();
            session.setErrorHandler(new Faults());
            WrappedSession http = session.getSession();
            session.addSessionDestroyListener(_ -> signOut(http));
        });
    }

    /// Vaadin closes an idle session, but the sign-in is in the HTTP session, which an open page keeps alive.
    private static void signOut(WrappedSession http) {
        try {
            http.invalidate();
        } catch (IllegalStateException alreadyInvalid) {
            // The HTTP session ended first.
        }
    }

    /// Without an address the page is loaded again where it is; whoever must sign in first is then asked to.
    static SystemMessages words() {
        var words = new CustomizedSystemMessages();
        words.setSessionExpiredNotificationEnabled(true);
        words.setSessionExpiredCaption(
                "Your session has ended: the page was left alone for long, the server was restarted, or your key or"
                        + " password was changed. All that you did is kept.");
        words.setSessionExpiredMessage("Come back");
        words.setInternalErrorNotificationEnabled(true);
        words.setInternalErrorCaption("Faultline broke here, not you. What was done before is kept.");
        words.setInternalErrorMessage("Load the page again");
        words.setSyncErrorNotificationEnabled(true);
        words.setSyncErrorCaption("This page and the server no longer agree. What was done before is kept.");
        words.setSyncErrorMessage("Load the page again");
        words.setCookiesDisabledNotificationEnabled(true);
        words.setCookiesDisabledCaption("Faultline needs cookies to know who you are.");
        words.setCookiesDisabledMessage("Try again");
        return words;
    }
}
