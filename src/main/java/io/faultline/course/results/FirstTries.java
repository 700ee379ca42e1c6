package io.faultline.course.results;

import io.faultline.grading.HintBought;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.TextBlock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What a learner did in the actions of a practice lab before the lab helped.
///
/// @param commands in the order in which they were run, including those that were undone
@NullMarked
record FirstTries(List<TypedCommand> commands) {

    /// @param undone whether it belongs to an earlier try
    record TypedCommand(SimTime at, String text, boolean undone) {}

    /// Returns whether a check shows what the learner can do, and not what a run button did.
    static boolean isLearnersOwn(Lab lab, Check check, Mode mode) {
        return check.question().isPresent()
                || check.isAcceptance()
                || !TextBlock.Run.USUAL.contains(mode)
                || !leftToLearner(lab, check).isEmpty();
    }

    /// Returns whether the learner had a command of a finished action shown, or had to correct its blanks.
    ///
    /// @param lab with the drawn values
    boolean neededHelp(Lab lab, Check check, Submission submission) {
        SimTime end = decidedAt(check, submission).orElse(submission.activity().submitted());
        SimTime start = lab.checks().stream()
                .takeWhile(other -> !other.equals(check))
                .filter(other -> other.tense().isDeed())
                .flatMap(other -> decidedAt(other, submission).stream())
                .filter(end::isAfter)
                .max(Comparator.naturalOrder())
                .orElse(SimTime.ZERO);
        return leftToLearner(lab, check).stream()
                .anyMatch(run -> submission
                                .hints()
                                .contains(HintBought.COMMAND + check.step() + "#"
                                        + run.blanks().orElseThrow().id())
                        || wasCorrected(lab, run, start, end));
    }

    /// Other values than the author's are right if the action passed with them.
    private boolean wasCorrected(Lab lab, TextBlock.Run run, SimTime start, SimTime end) {
        List<TypedCommand> tried = commands.stream()
                .filter(command -> !start.isAfter(command.at())
                        && (command.undone() || !command.at().isAfter(end)))
                .filter(command -> run.matches(command.text()))
                .filter(command -> run.line().equalsIgnoreCase(command.text())
                        || lab.steps().stream()
                                .flatMap(step -> step.commands().stream())
                                .noneMatch(other -> other.line().equalsIgnoreCase(command.text())))
                .toList();
        return !tried.isEmpty()
                && !tried.getFirst().text().equalsIgnoreCase(run.line())
                && !tried.getFirst().text().equalsIgnoreCase(tried.getLast().text());
    }

    private static Optional<SimTime> decidedAt(Check check, Submission submission) {
        return submission
                .sheet()
                .check(check.id())
                .flatMap(line -> line.result().at());
    }

    /// Returns the commands in the task of an action that have blanks, or are not shown at all.
    private static List<TextBlock.Run> leftToLearner(Lab lab, Check check) {
        return lab.step(check.step()).stream()
                .flatMap(step -> step.text().stream())
                .dropWhile(block ->
                        !(block instanceof TextBlock.Task task && task.checks().contains(check.id())))
                .skip(1)
                .takeWhile(block -> !(block instanceof TextBlock.Task))
                .flatMap(block ->
                        block instanceof TextBlock.Run run && run.blanks().isPresent()
                                ? Stream.of(run)
                                : Stream.empty())
                .toList();
    }
}
