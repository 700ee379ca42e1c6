package io.faultline.ui.admission;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;

/// Tells a waiting user their place in the queue. A screen reader announces the wait once, and not each new place.
final class QueueNotice extends Div {
    private static final long serialVersionUID = 1L;

    private final Paragraph place = new Paragraph();

    QueueNotice() {
        addClassNames("told", "ours", "queue-notice");
        var reason =
                new Paragraph("Many people are starting at once. Keep this page open; it continues automatically.");
        reason.getElement().setAttribute("role", "alert");
        add(place, reason);
    }

    /// Shows a position in the queue, counted from 1.
    void show(int position) {
        place.setText(position == 1 ? "You are next." : "You are number " + position + " in the queue.");
    }
}
