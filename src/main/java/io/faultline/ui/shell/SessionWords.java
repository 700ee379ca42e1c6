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
        words.setSessionExpiredCaption("Your session has ended. It timed out, you were signed out or removed from the "
                + "class, or your recovery phrase or password was changed. Your earlier work is saved.");
        words.setSessionExpiredMessage("Sign in again");
        words.setInternalErrorNotificationEnabled(true);
        words.setInternalErrorCaption("An internal error occurred. Your earlier work is saved.");
        words.setInternalErrorMessage("Reload the page");
        words.setSyncErrorNotificationEnabled(true);
        words.setSyncErrorCaption("This page is out of sync with the server. Your earlier work is saved.");
        words.setSyncErrorMessage("Reload the page");
        words.setCookiesDisabledNotificationEnabled(true);
        words.setCookiesDisabledCaption("Faultline requires cookies for sign-in. Enable cookies in your browser.");
        words.setCookiesDisabledMessage("Try again");
        return words;
    }
}
