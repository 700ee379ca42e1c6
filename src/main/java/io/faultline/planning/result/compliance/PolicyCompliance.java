package io.faultline.planning.result.compliance;

import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// How one cluster or design stands against a policy. Pages, records and commands render it and decide nothing.
///
/// @param rows one for each limit that is set, and then one for each custom policy rule
public record PolicyCompliance(List<ComplianceRow> rows) {

    /// The compliance where there is nothing to comply with.
    public static final PolicyCompliance NONE = new PolicyCompliance(List.of());

    private static final int MOST_NAMED = 3;

    public List<ComplianceRow> withState(ComplianceState state) {
        return rows.stream().filter(row -> row.state() == state).toList();
    }

    /// Returns the most serious state.
    public ComplianceState state() {
        return rows.stream().map(ComplianceRow::state).max(Enum::compareTo).orElse(ComplianceState.NOT_APPLICABLE);
    }

    public Optional<ComplianceRow> find(String key) {
        return rows.stream().filter(row -> row.key().equals(key)).findFirst();
    }

    /// Returns a sentence that names the violated limits, or counts them if they are many; empty without any.
    public Optional<String> violation() {
        List<String> titles = withState(ComplianceState.VIOLATES).stream()
                .map(ComplianceRow::title)
                .toList();
        if (titles.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                titles.size() > MOST_NAMED
                        ? titles.size() + " limits of the policy are violated."
                        : "The policy is violated: " + String.join(", ", titles) + ".");
    }

    /// Returns the result in a few words, such as `Violates 1 limit, 2 unknown`.
    public String summary() {
        int violated = withState(ComplianceState.VIOLATES).size();
        int unknown = withState(ComplianceState.UNKNOWN).size();
        int waived = withState(ComplianceState.WAIVED).size();
        String lead = violated > 0
                ? "violates " + Plural.of(violated, "limit")
                : unknown > 0 ? "no violation found" : "complies";
        return Phrases.upperFirst(String.join(
                ", ",
                Stream.of(lead, unknown > 0 ? unknown + " unknown" : "", waived > 0 ? waived + " waived" : "")
                        .filter(part -> !part.isEmpty())
                        .toList()));
    }
}
