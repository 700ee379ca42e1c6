package io.faultline.ui.shell;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.ErrorParameter;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.HasErrorParameter;
import com.vaadin.flow.router.ParentLayout;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.account.access.GuestLimitException;
import io.faultline.database.DatabaseUnavailableException;
import io.faultline.database.OutageNotice;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;

/// A page of ours broke while it was made. The visitor gets no stack trace; the log does.
@ParentLayout(MainLayout.class)
@AnonymousAllowed
class FaultView extends Div implements HasErrorParameter<Exception>, HasDynamicTitle {
    private static final String INTERNAL_ERROR = "Internal error";

    private String title = INTERNAL_ERROR;

    @Override
    public int setErrorParameter(BeforeEnterEvent event, ErrorParameter<Exception> error) {
        removeAll();
        var outage = DatabaseUnavailableException.notice(error.getCaughtException());
        title = outage.map(OutageNotice::title).orElse(INTERNAL_ERROR);
        if (outage.isPresent()) {
            add(Trouble.databaseUnavailable(
                    outage.get(),
                    "/" + event.getLocation().getPathWithQueryParameters().replaceFirst("^[./\\\\]+", "")));
            return HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        }
        if (error.getCaughtException() instanceof GuestLimitException limit) {
            add(Trouble.guestLimit(limit));
            return HttpServletResponse.SC_FORBIDDEN;
        }
        var report = Faults.report("/" + event.getLocation().getPath(), error.getException());
        add(Trouble.ours(Optional.empty(), report));
        return HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
    }

    @Override
    public String getPageTitle() {
        return title + " · Faultline";
    }
}
