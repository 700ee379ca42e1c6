package io.faultline.ui.lab.pane;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.fabric.event.Event;
import io.faultline.kernel.Recorded;

/// Collapses a card of the inspector to its header, so that the explanation below stays in sight.
public final class CardToggle extends NativeButton {
    private final Component card;
    private boolean collapsedByDefault;

    /// @param subject what the card shows, for screen readers
    public CardToggle(Component card, String subject) {
        this.card = card;
        addClassNames("btn", "small", "icon", "quiet", "card-toggle");
        getElement().setAttribute("aria-label", subject + " details");
        addClickListener(click -> collapse(isExpanded(card)));
        collapse(false);
    }

    public static boolean isExpanded(Component card) {
        return card.isVisible() && !card.hasClassName("collapsed");
    }

    /// Returns whether a command or fault has followed the event that ended an operation.
    public static boolean isSuperseded(Glance glance, Recorded<Event> end) {
        var latest = glance.given().lastEntry();
        return latest != null
                && latest.getKey() > end.line()
                && !end.at().isAfter(latest.getValue().at());
    }

    /// Applies the default when it changes. Until then, the user's choice stays.
    public void collapseByDefault(boolean collapsed) {
        if (collapsed != collapsedByDefault) {
            collapsedByDefault = collapsed;
            collapse(collapsed);
        }
    }

    public void expand() {
        collapse(false);
    }

    private void collapse(boolean collapsed) {
        card.setClassName("collapsed", collapsed);
        getElement().setAttribute("aria-expanded", Boolean.toString(!collapsed));
    }
}
