package io.faultline.grading.task;

import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import java.util.List;
import java.util.function.Predicate;

/// How the tasks and steps of an attempt stand.
///
/// @param lab may be cut short; its withheld tasks count, but are in no list
/// @param graded whether the sheet has verdicts, which an exam withholds
public record TaskList(Lab lab, Sheet sheet, boolean graded) {

    /// How a step stands.
    public enum StepState {
        OPEN,
        /// It is over, but a task was skipped.
        SKIPPED,
        /// It is over, but a task with points has failed.
        FAILED,
        COMPLETE
    }

    /// How much of a lab is finished.
    ///
    /// @param total 0 if only the submission decides
    /// @param ofSteps whether it counts steps, because the state of the tasks is withheld
    public record Count(int finished, int total, boolean ofSteps) {}

    public List<TaskProgress> tasksOf(Step step) {
        return step.allTasks().stream()
                .map(task -> TaskProgress.of(lab, task, sheet, graded))
                .toList();
    }

    public Count progress() {
        List<TaskProgress> tasks = lab.steps().stream()
                .filter(_ -> graded)
                .flatMap(step -> tasksOf(step).stream())
                .filter(TaskProgress::isCounted)
                .toList();
        int finished = (int) tasks.stream()
                .filter(task -> task.isFinished() && !hasFailedEarly(task))
                .count();
        // A full bar would mislead while the build is still ahead.
        boolean buildAhead = !tasks.isEmpty()
                && finished == tasks.size()
                && areAcceptanceTests(lab.checksOf(lab.steps().getLast()));
        if (buildAhead || areAcceptanceTests(lab.checks())) {
            return new Count(0, 0, false);
        }
        return tasks.isEmpty()
                ? new Count(sheet.done().size(), lab.steps().size(), true)
                : new Count(finished, tasks.size(), false);
    }

    /// A mistake that fails a task of a later step is no progress.
    private boolean hasFailedEarly(TaskProgress task) {
        return task.result() == Verdict.State.FAILED
                && !task.isStepDone()
                && lab.steps().stream()
                        .takeWhile(step -> !step.id()
                                .equals(task.checks().getFirst().check().step()))
                        .anyMatch(earlier -> !sheet.done().contains(earlier.id()));
    }

    private static boolean areAcceptanceTests(List<Check> checks) {
        return !checks.isEmpty() && checks.stream().allMatch(Check::isAcceptance);
    }

    /// A wrong guess without points is no failure.
    public StepState stateOf(Step step) {
        List<CheckProgress> checks = checksOf(step);
        if (!sheet.done().contains(step.id())
                || (!sheet.handedIn() && checks.stream().anyMatch(CheckProgress::isUnanswered))) {
            return StepState.OPEN;
        }
        if (checks.stream().anyMatch(CheckProgress::isStillSkipped)) {
            return StepState.SKIPPED;
        }
        return checks.stream().anyMatch(one -> one.check().points() > 0 && one.state() == Verdict.State.FAILED)
                ? StepState.FAILED
                : StepState.COMPLETE;
    }

    /// Returns the steps that are not done. One with acceptance tests is done only at submission, and is left out.
    public List<Step> openSteps() {
        return lab.steps().stream()
                .filter(step -> !sheet.done().contains(step.id()))
                .filter(step -> lab.checksOf(step).stream().noneMatch(Check::isAcceptance))
                .toList();
    }

    /// Returns whether a step has actions, and waits only for its questions.
    public boolean hasFinishedActions(Step step) {
        List<CheckProgress> actions = checksOf(step).stream()
                .filter(one -> one.check().tense().isDeed())
                .toList();
        return graded && !actions.isEmpty() && actions.stream().noneMatch(one -> one.state() == Verdict.State.OPEN);
    }

    public List<Check> unansweredQuestions() {
        return select(CheckProgress::isUnanswered);
    }

    /// Returns the actions of the open steps that have earned nothing yet. An exam does not reveal them.
    public List<Check> openActions() {
        return select(one -> graded
                && one.check().tense().isDeed()
                && !one.check().isAcceptance()
                && sheet.open().contains(one.check().step())
                && sheet.verdict(one.check().id()).orElseThrow().state() == Verdict.State.OPEN);
    }

    /// Returns the checks that had passed, but no longer hold.
    public List<Check> undone() {
        return select(CheckProgress::undone);
    }

    /// Returns the checks, other than questions, that have lost points for good.
    public List<Check> failed() {
        return select(one -> graded
                && !one.isQuestion()
                && !one.check().isAcceptance()
                && !one.skipped()
                && !one.undone()
                && (one.state() == Verdict.State.FAILED || one.state() == Verdict.State.PARTLY)
                && sheet.verdict(one.check().id()).orElseThrow().points()
                        < one.check().points());
    }

    /// Returns the skipped actions. An exam does not reveal which of them were done after all.
    public List<Check> skippedActions() {
        return select(one -> !one.isQuestion() && one.isStillSkipped() && !one.undone());
    }

    private List<Check> select(Predicate<CheckProgress> wanted) {
        return lab.checks().stream()
                .filter(check -> lab.step(check.step())
                        .filter(step -> step.withholds(check.id()))
                        .isEmpty())
                .filter(check -> wanted.test(CheckProgress.of(lab, check, sheet)))
                .toList();
    }

    private List<CheckProgress> checksOf(Step step) {
        return lab.checksOf(step).stream()
                .map(check -> CheckProgress.of(lab, check, sheet))
                .toList();
    }
}
