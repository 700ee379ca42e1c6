package io.faultline.course.exams;

import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.DecisionLab;
import java.util.Optional;

/// The restrictions of an assignment. Only `withholdLab` is available outside Exam mode.
///
/// @param limitMinutes the time for one attempt, before extra time
/// @param withholdLab whether the class and all guests cannot practice the lab until the grades are released
/// @param closeAdvisor whether the advisor and workshops are closed to a learner who has an open attempt
/// @param closeSandbox the same for the sandbox
/// @param closeOtherAttempts the same for attempts and results of other labs; those of the exam's lab always are
public record ExamSettings(
        Optional<Integer> limitMinutes,
        boolean withholdLab,
        boolean closeAdvisor,
        boolean closeSandbox,
        boolean closeOtherAttempts) {

    public static final int MAX_MINUTES = 24 * 60;
    public static final int MAX_EXTRA_PERCENT = 300;

    /// The first settings of a final exam, whose parts have the time limits.
    public static final ExamSettings CLOSED_BOOK = new ExamSettings(Optional.empty(), true, true, true, true);

    /// Returns the settings of an assignment that has none stored. Existing exams depend on these values.
    public static ExamSettings defaults(Mode mode) {
        return new ExamSettings(Optional.empty(), mode == Mode.EXAM, false, false, mode == Mode.EXAM);
    }

    /// Returns the first settings of a part of the final exam: closed book, 20 minutes for an incident and 60 for the
    /// build.
    public static ExamSettings ofFinalExam(Lab part) {
        return CLOSED_BOOK.withLimit(Optional.of(part.isIncident() ? 20 : 60));
    }

    public ExamSettings withLimit(Optional<Integer> minutes) {
        return new ExamSettings(minutes, withholdLab, closeAdvisor, closeSandbox, closeOtherAttempts);
    }

    /// Returns a copy that closes nothing else during an exam, or everything that its lab does not need.
    public ExamSettings withOpenBook(boolean open, String lab) {
        return new ExamSettings(limitMinutes, withholdLab, !open && !DecisionLab.is(lab), !open, !open);
    }

    /// Returns why an assignment of this lab and mode cannot have these settings, if so.
    public Optional<String> problem(String lab, Mode mode) {
        if (mode != Mode.EXAM && (limitMinutes.isPresent() || closeAdvisor || closeSandbox || closeOtherAttempts)) {
            return Optional.of(
                    "Only an exam can have a time limit or close other attempts, the advisor and the sandbox.");
        }
        if (closeAdvisor && DecisionLab.is(lab)) {
            return Optional.of("Learners need the advisor to answer a scenario, so it cannot be closed.");
        }
        return limitMinutes
                .filter(minutes -> minutes < 1 || minutes > MAX_MINUTES)
                .map(_ -> "The time limit must be between 1 and " + MAX_MINUTES + " minutes.");
    }

    /// Returns the settings as text for the audit log.
    public String describe() {
        return limitMinutes.map(minutes -> "time limit " + minutes + " min").orElse("no time limit")
                + (withholdLab ? ", lab withheld" : ", lab open for practice")
                + (closeAdvisor ? ", advisor closed" : "")
                + (closeSandbox ? ", sandbox closed" : "")
                + (closeOtherAttempts ? ", other attempts closed" : "");
    }
}
