package io.faultline.lab;

import io.faultline.fabric.RulesLevel;

/// How the checks of a lab are marked. Each revision of a lab says by which, so that every attempt is judged as it was
/// begun.
public enum MarkingRules {
    /// A prediction earns by its truth alone, and counts like any other check.
    FIRST,

    /// A prediction counts from the moment its step is open, earns half by being made, and decides nothing about the
    /// pass. How a step was done counts as soon as any of it was.
    SECOND,

    /// As [#SECOND], but work counts whenever its step opened: a step is watched as soon as the required actions before
    /// it are finished, even if questions are still open, and is credited with work that was done ahead of that.
    THIRD,

    /// As [#THIRD], but points need [TaskEvidence], and the choice of a technology is graded by the advisor's verdicts
    /// on
    /// sized designs.
    FOURTH,
    /// As [#FOURTH], but a health check at submission deducts points for damage, and the lab's setup is hidden.
    FIFTH,
    /// As [#FIFTH], but a task can be skipped and costs only its own points, damage has three levels, an exam withholds
    /// explanations, and the console no longer accepts the legacy forms that give another result on Windows.
    SIXTH,
    /// Scores exactly as [#SIXTH], and selects [RulesLevel#V7].
    SEVENTH;

    public RulesLevel level() {
        return RulesLevel.of(ordinal() + 1L);
    }

    /// Returns whether the console keeps the results of legacy forms, such as a Replica Broker without resources.
    public boolean keepsLegacyCommands() {
        return compareTo(SIXTH) < 0;
    }

    /// Returns whether damage costs by its level, and one cause costs once.
    public boolean gradesDamageByLevel() {
        return compareTo(SIXTH) >= 0;
    }

    /// Returns whether an acceptance check earns a share of its points for the tests that pass.
    public boolean sharesAcceptancePoints() {
        return compareTo(SIXTH) >= 0;
    }

    /// Returns whether an exam shows only the situation, the tasks and the questions.
    public boolean withholdsExplanations() {
        return compareTo(SIXTH) >= 0;
    }

    /// Returns whether a prediction is final once it is saved, and is graded like any other question. It can then have
    /// no points.
    public boolean hasFinalPredictions() {
        return compareTo(SIXTH) >= 0;
    }

    /// Returns whether an incident has hints from the evidence of its causes.
    public boolean derivesIncidentHints() {
        return compareTo(SIXTH) >= 0;
    }

    /// Returns whether a submission gets a health check.
    public boolean checksHealth() {
        return compareTo(FIFTH) >= 0;
    }

    /// Returns whether a task can be skipped. A step is then watched only once it is reached.
    public boolean allowsSkipping() {
        return compareTo(SIXTH) >= 0;
    }

    /// Returns whether a submission looks for evidence of work in the steps after an open task.
    public boolean creditsLaterSteps() {
        return this == FIFTH;
    }

    /// Returns whether learners get the setup as a starting state, without its commands and events.
    public boolean hidesSetup() {
        return compareTo(FIFTH) >= 0;
    }

    /// Returns whether scenarios are graded by an assessment of designs, instead of a ranking of technologies.
    public boolean assessesDesigns() {
        return compareTo(FOURTH) >= 0;
    }

    /// Returns whether lasting states are checked again, a seen outcome locks its prediction for good, and a check that
    /// cannot be evaluated earns nothing.
    public boolean requiresEvidence() {
        return compareTo(FOURTH) >= 0;
    }

    /// Returns whether work on a step counts while questions of the step before it are still open.
    public boolean creditsEarlyWork() {
        return compareTo(THIRD) >= 0;
    }

    /// Returns whether a question can be answered before its step is open.
    public boolean acceptsEarlyAnswer(Check check) {
        return creditsEarlyWork() && check.isPrediction();
    }

    /// Whether the points of a check count towards the pass.
    public boolean counts(Check check) {
        return this == FIRST || hasFinalPredictions() || !check.isPrediction();
    }

    /// How often a question that is judged at once may be answered. Another try would tell that the first was wrong,
    /// so an exam gives none.
    public int tries(Question question, Mode mode) {
        return this != FIRST && mode == Mode.EXAM ? 1 : question.tries();
    }

    public static MarkingRules of(long number) {
        return values()[(int) number - 1];
    }

    /// Returns whether a prediction earns half of its points just for being made before the event.
    public boolean rewardsWrongPredictions() {
        return this != FIRST && !hasFinalPredictions();
    }
}
