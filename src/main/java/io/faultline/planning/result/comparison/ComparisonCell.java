package io.faultline.planning.result.comparison;

import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.List;
import java.util.Optional;

/// What one column says in one row.
///
/// @param state empty where nothing is judged, as for a failure without a requirement or for the cost
/// @param result a few words, such as `RPO about 9 min, RTO about 18 min`
/// @param note the main condition, the reason or the technology; may be empty
public record ComparisonCell(Optional<VerdictState> state, String result, String note) {
    public static final ComparisonCell EMPTY = unjudged("", "");

    public static ComparisonCell of(VerdictState state, String result, String note) {
        return new ComparisonCell(Optional.of(state), result, note);
    }

    public static ComparisonCell unjudged(String result, String note) {
        return new ComparisonCell(Optional.empty(), result, note);
    }

    /// Returns the cell of the policy row, which names the limits that are violated, or else those that are unknown.
    public static ComparisonCell of(PolicyCompliance compliance) {
        if (compliance.rows().isEmpty()) {
            return EMPTY;
        }
        VerdictState state = switch (compliance.state()) {
            case VIOLATES -> VerdictState.NOT_MET;
            case UNKNOWN -> VerdictState.UNKNOWN;
            case WAIVED -> VerdictState.MET_IF;
            case COMPLIES, NOT_APPLICABLE -> VerdictState.MET;
        };
        List<String> limits = compliance.withState(compliance.state()).stream()
                .map(ComplianceRow::title)
                .toList();
        return of(state, compliance.summary(), state == VerdictState.MET ? "" : Phrases.shortList(limits) + ".");
    }
}
