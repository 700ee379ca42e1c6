package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Span;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/// A row of a status: a title, a verdict and one sentence, which opens to its details.
final class VerdictRow extends NativeDetails {
    private final Span badge = Pieces.span("resilience-verdict", "");
    private final Span sentence = Pieces.span("resilience-sentence", "");
    private final Span mark = Pieces.span("resilience-mark", "Changed");
    private final Span title = Pieces.span("resilience-title", "");
    private final Div details = Pieces.div("resilience-details");
    private List<?> shownDetails = List.of();

    VerdictRow() {
        addClassName("resilience-row");
        getSummary().add(Pieces.in(new Span(), "resilience-head", title, mark, badge), sentence);
        setContent(details);
        setChanged(false);
    }

    /// Shows the verdict.
    ///
    /// @param neutral whether to show a failure without alarm, because nobody requires it
    void show(String name, StatusIcon icon, boolean neutral, String verdict, String summary) {
        title.setText(name);
        badge.removeAll();
        badge.add(icon.sign(), new Span(verdict));
        badge.getElement()
                .setAttribute("data-state", neutral ? "neutral" : icon.name().toLowerCase(Locale.ROOT));
        sentence.setText(summary);
    }

    /// Replaces the details if their key has changed. Otherwise they stay, because one of them may have the focus.
    void showDetails(List<?> key, Supplier<List<Component>> content) {
        if (!key.equals(shownDetails)) {
            shownDetails = key;
            details.removeAll();
            details.add(content.get());
        }
    }

    void setChanged(boolean changed) {
        mark.setVisible(changed);
        setClassName("changed", changed);
    }
}
