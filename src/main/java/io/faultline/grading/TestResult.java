package io.faultline.grading;

/// The result of one acceptance test.
///
/// @param check    the ID of its check
/// @param observed the symptom, never its cause; can be empty if the test passed
public record TestResult(String check, String title, Outcome outcome, String observed) {

    /// How a test ended. The names are stored.
    public enum Outcome {
        PASSED,
        FAILED,
        NOT_CHECKED
    }

    public static TestResult notChecked(String check, String title) {
        return new TestResult(check, title, Outcome.NOT_CHECKED, "The test could not finish.");
    }

    public boolean hasPassed() {
        return outcome == Outcome.PASSED;
    }
}
