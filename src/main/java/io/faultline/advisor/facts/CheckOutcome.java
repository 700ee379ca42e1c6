package io.faultline.advisor.facts;

/// How a check ended, from the best to the worst. Only the last two affect a verdict.
public enum CheckOutcome {
    PASSED("Passed"),
    NOT_CHECKED("Not checked"),
    WARNING("Warning"),
    OPEN("Question"),
    FAILED("Failed");

    private final String title;

    CheckOutcome(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
