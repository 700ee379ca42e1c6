package io.faultline.ui.workshop;

import com.vaadin.flow.component.html.Span;
import io.faultline.planning.workshop.WorkshopRefusedException;

/// Says beside a button whether its change was made, or why not.
public final class ActionStatus extends Span {

    public ActionStatus() {
        addClassName("action-status");
        getElement().setAttribute("role", "status");
    }

    /// Runs a change and returns whether it was accepted.
    public boolean attempt(String done, Runnable change) {
        try {
            change.run();
            show(done);
            return true;
        } catch (WorkshopRefusedException refused) {
            fail(String.valueOf(refused.getMessage()));
            return false;
        }
    }

    public void show(String text) {
        setText(text);
        removeClassName("down");
    }

    public void fail(String reason) {
        setText(reason);
        addClassName("down");
    }
}
