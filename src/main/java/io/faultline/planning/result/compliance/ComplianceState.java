package io.faultline.planning.result.compliance;

/// How a cluster or a design stands against one limit, from the least to the most serious.
public enum ComplianceState {
    NOT_APPLICABLE("Not applicable"),
    COMPLIES("Complies"),
    WAIVED("Waived"),
    UNKNOWN("Unknown"),
    VIOLATES("Violates");

    private final String title;

    ComplianceState(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
