package io.faultline.planning.result.compliance;

import io.faultline.units.Plural;
import java.util.List;

/// The compliance of several clusters with one policy. Every column has the same rows.
public record ComplianceTable(List<Column> columns) {

    /// One cluster.
    public record Column(String name, PolicyCompliance compliance) {}

    /// Returns the rows of the first column, for their titles and what they require.
    public List<ComplianceRow> limits() {
        return columns.isEmpty() ? List.of() : columns.getFirst().compliance().rows();
    }

    /// Returns the number of cells with a state.
    public int count(ComplianceState state) {
        return columns.stream()
                .mapToInt(column -> column.compliance().withState(state).size())
                .sum();
    }

    /// Returns the answer as one or two sentences, such as `2 of 3 clusters violate the policy.`
    public String headline() {
        long violating = columns.stream()
                .filter(column -> column.compliance().state() == ComplianceState.VIOLATES)
                .count();
        int unknown = count(ComplianceState.UNKNOWN);
        String open = unknown == 0 ? "" : " " + Plural.of(unknown, "result is", "results are") + " unknown.";
        if (violating > 0) {
            String subject =
                    columns.size() == 1 ? columns.getFirst().name() : violating + " of " + columns.size() + " clusters";
            return subject + (violating == 1 ? " violates" : " violate") + " the policy." + open;
        }
        if (unknown > 0) {
            return "No violation was found." + open;
        }
        int waived = count(ComplianceState.WAIVED);
        return (columns.size() == 1
                        ? columns.getFirst().name() + " complies"
                        : "All " + columns.size() + " clusters comply")
                + " with the policy" + (waived == 0 ? "." : ", with " + Plural.of(waived, "accepted deviation") + ".");
    }
}
