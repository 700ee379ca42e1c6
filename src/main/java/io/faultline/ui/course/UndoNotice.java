package io.faultline.ui.course;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.notification.Notification;
import io.faultline.course.administration.Undo;

/// Confirms a destructive action and offers to undo it. Later, it can be undone on the page of recent removals.
public final class UndoNotice {

    /// The last sentence of a dialog that asks before such an action.
    public static final String HINT = "You can undo this for 24 hours under Teach > Recently removed.";

    private static final int DURATION_MILLIS = 15_000;

    private UndoNotice() {}

    /// Shows the notice. Undoing the action reloads the current page.
    public static void show(Undo undo, long actionId, String text) {
        var notice = new Notification();
        var button = new NativeButton("Undo", _ -> {
            notice.close();
            Said.done(undo.undo(actionId).orElse("The action has been undone."));
            Desk.again();
        });
        button.addClassNames("btn", "small");
        var content = new Div(new Span(text), button);
        content.addClassName("undo-notice");
        notice.add(content);
        notice.setDuration(DURATION_MILLIS);
        notice.setPosition(Notification.Position.BOTTOM_START);
        notice.open();
    }
}
