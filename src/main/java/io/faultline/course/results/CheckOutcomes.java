package io.faultline.course.results;

import io.faultline.course.grades.CheckLine;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.grades.GradeSheet;
import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.util.function.SingletonSupplier;

/// Classifies the checks of one submitted attempt from its stored results, under the scoring rules of its lab.
final class CheckOutcomes {
    private final Lab lab;
    private final Submission submission;
    private final Supplier<Lab> withValues;
    private final GradeSheet sheet;
    private final SimTime lastCommand;
    private final StepActivity activity;
    private final Map<String, Boolean> finishedSteps = new HashMap<>();

    CheckOutcomes(Lab lab, Submission submission) {
        this.lab = lab;
        this.submission = submission;
        this.withValues = SingletonSupplier.of(() -> lab.filled(lab.variant(submission.seed())));
        this.sheet = submission.sheet();
        this.lastCommand = submission.activity().lastCommand();
        this.activity = new StepActivity(lab, submission);
    }

    /// Returns the outcome after manual scores and overrides; empty if the attempt has no such check. In practice, it
    /// is that of the first try, and empty for what a run button did.
    Optional<TaskOutcome> of(Check check) {
        if (submission.firstTries().isEmpty()) {
            return graded(check);
        }
        return graded(check)
                .filter(outcome -> outcome == TaskOutcome.WRONG
                        || outcome == TaskOutcome.PARTIAL
                        || FirstTries.isLearnersOwn(
                                lab, check, submission.grade().standing().mode()))
                .map(outcome -> outcome == TaskOutcome.CORRECT && neededHelp(check) ? TaskOutcome.WRONG : outcome);
    }

    private boolean neededHelp(Check check) {
        return check.tense().isDeed()
                && !check.isAcceptance()
                && submission
                        .firstTries()
                        .orElseThrow()
                        .neededHelp(
                                withValues.get(),
                                withValues.get().check(check.id()).orElseThrow(),
                                submission);
    }

    private Optional<TaskOutcome> graded(Check check) {
        return sheet.check(check.id()).map(line -> {
            TaskOutcome automatic = automatic(check, line.result());
            if (!line.isByHand() || line.result().possible() == 0) {
                return automatic;
            }
            if (line.counts().compareTo(BigDecimal.valueOf(line.result().possible())) >= 0) {
                return TaskOutcome.CORRECT;
            }
            if (line.counts().signum() > 0) {
                return TaskOutcome.PARTIAL;
            }
            return automatic == TaskOutcome.NOT_REACHED ? automatic : TaskOutcome.WRONG;
        });
    }

    private TaskOutcome automatic(Check check, CheckResult result) {
        return switch (result.state()) {
            case PASSED, NOT_GRADABLE, NOT_MODELLED, LAPSED -> TaskOutcome.CORRECT;
            case FAILED ->
                lab.scoring().rules().allowsSkipping() && !check.isAcceptance() && activity.failedBeforeWorkBegan(check)
                        ? TaskOutcome.NOT_REACHED
                        : TaskOutcome.WRONG;
            case WAITING -> TaskOutcome.TO_GRADE;
            case PARTLY ->
                check.isPrediction()
                                && result.isWrongOrLatePrediction(lab.scoring().rules())
                        ? TaskOutcome.WRONG
                        : TaskOutcome.PARTIAL;
            case OPEN -> open(check, result);
        };
    }

    private TaskOutcome open(Check check, CheckResult result) {
        if (check.isAcceptance() && sheet.inputs().health().isUnfinished()) {
            return TaskOutcome.TO_GRADE;
        }
        if (check.question().isPresent()) {
            // Any other question stays open after a wrong answer with tries left.
            return result.answer().isEmpty() || check.isPrediction() ? TaskOutcome.NOT_REACHED : TaskOutcome.WRONG;
        }
        if (check.tense().isDeed() && activity.wasPossible(check) && activity.wasWorkedOn(check.step())) {
            return TaskOutcome.WRONG;
        }
        // Before rules 6, work counts before its step opens, and an action that was tried in vain stays open too.
        boolean missed = !lab.scoring().rules().allowsSkipping()
                && check.tense().isDeed()
                && hasBegun(check.step())
                && wasAttempted(check.step());
        return missed ? TaskOutcome.WRONG : TaskOutcome.NOT_REACHED;
    }

    /// Returns whether the learner did anything in a step, and did not just stop when it opened.
    private boolean wasAttempted(String step) {
        return needsOf(step).isEmpty()
                || resultsOf(step)
                        .anyMatch(result -> result.state() != Verdict.State.OPEN
                                || !result.answer().isEmpty())
                || activity.checksBefore(step)
                        .flatMap(check -> sheet.check(check.id()).stream())
                        .map(CheckLine::result)
                        .filter(result -> result.answer().isEmpty())
                        .flatMap(result -> result.at().stream())
                        .allMatch(lastCommand::isAfter);
    }

    private Stream<CheckResult> resultsOf(String step) {
        return lab.checks().stream()
                .filter(check -> check.step().equals(step))
                .flatMap(check -> sheet.check(check.id()).stream())
                .map(CheckLine::result);
    }

    private List<String> needsOf(String step) {
        return lab.step(step).map(Step::needs).orElse(List.of());
    }

    private boolean hasBegun(String step) {
        return needsOf(step).stream().allMatch(this::isFinished);
    }

    private boolean isFinished(String step) {
        Boolean finished = finishedSteps.get(step);
        if (finished == null) {
            finished = hasBegun(step)
                    && lab.checks().stream()
                            .filter(check -> check.step().equals(step))
                            .noneMatch(this::blocksLaterSteps);
            finishedSteps.put(step, finished);
        }
        return finished;
    }

    private boolean blocksLaterSteps(Check check) {
        boolean blockingQuestion = !lab.scoring().rules().creditsEarlyWork() && StepActivity.isBlockingQuestion(check);
        return (check.tense().isDeed() || blockingQuestion)
                && sheet.check(check.id())
                        .filter(line -> line.result().state() == Verdict.State.OPEN)
                        .isPresent();
    }
}
