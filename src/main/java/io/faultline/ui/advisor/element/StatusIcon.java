package io.faultline.ui.advisor.element;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.Finding.Weight;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.status.ResilienceVerdict;
import java.util.Locale;

/// The status of a result, shown by shape and color and named for screen readers.
public enum StatusIcon {
    MET("Met"),
    CONDITION("Condition"),
    FAILED("Not met"),
    UNCHECKED("Not checked"),
    SUPPORTING("Supporting"),
    INAPPLICABLE("Not applicable");

    private final String label;

    StatusIcon(String label) {
        this.label = label;
    }

    public static StatusIcon of(VerdictState state) {
        return switch (state) {
            case MET -> MET;
            case MET_IF -> CONDITION;
            case UNKNOWN -> UNCHECKED;
            case NOT_MET -> FAILED;
        };
    }

    public static StatusIcon of(ComplianceState state) {
        return switch (state) {
            case COMPLIES -> MET;
            case VIOLATES -> FAILED;
            case UNKNOWN -> UNCHECKED;
            case WAIVED -> CONDITION;
            case NOT_APPLICABLE -> INAPPLICABLE;
        };
    }

    public static StatusIcon of(ResilienceVerdict verdict) {
        return switch (verdict) {
            case NOT_APPLICABLE -> INAPPLICABLE;
            case COVERED -> MET;
            case UNKNOWN -> UNCHECKED;
            case PARTLY_COVERED, AT_RISK -> CONDITION;
            case NOT_COVERED -> FAILED;
        };
    }

    public static StatusIcon of(Weight weight) {
        return switch (weight) {
            case GOOD -> MET;
            case COST -> CONDITION;
            case UNKNOWN -> UNCHECKED;
            case BAD -> FAILED;
        };
    }

    /// Creates a smaller icon for use beside a word that says the same, so screen readers skip it.
    public Span sign() {
        Span icon = Pieces.in(create(), "sign");
        icon.getElement().setAttribute("aria-hidden", "true");
        return icon;
    }

    public Span create() {
        Span icon = Pieces.span("flow-icon flow-icon-" + name().toLowerCase(Locale.ROOT), "");
        icon.getElement().setAttribute("role", "img").setAttribute("aria-label", label);
        return icon;
    }

    public Div line(String text) {
        return line(new Span(text));
    }

    public Div line(Component... content) {
        return Pieces.div("flow-line", create(), new Div(content));
    }
}
