package io.faultline.rehearsal;

/// A way to play a reference solution that must earn the same points. [LearnerRun] plays it.
enum DerivedLearner {
    /// Skips every `settle` that completes no task, and ends every wait as soon as its tasks are complete.
    BACK_TO_BACK("runs commands back to back"),
    /// Answers the questions of a step only after the work of the next step. Predictions are entered in time.
    STEP_AHEAD("works a step ahead"),
    /// Runs each command twice.
    REPEATING("repeats each command"),
    /// Lets time pass only by going to the next event, even if that is far beyond the end of a wait.
    STEPPING("only steps from event to event"),
    /// Lets five minutes pass before each command.
    READING("reads for five minutes between commands");

    private final String description;

    DerivedLearner(String description) {
        this.description = description;
    }

    /// Returns the words that complete "A learner who …".
    String description() {
        return description;
    }
}
