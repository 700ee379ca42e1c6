package io.faultline.ui.advisor.element;

import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Locale;

/// A verdict as a shape and a word.
public final class VerdictBadge extends Span {

    public VerdictBadge(VerdictState state, String text) {
        addClassNames("verdict-badge", state.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        add(StatusIcon.of(state).sign(), new Span(text));
    }
}
