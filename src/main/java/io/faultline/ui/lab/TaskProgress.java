package io.faultline.ui.lab;

import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Tense;
import io.faultline.units.Plural;
import java.util.List;

/// How much of a lab is finished. A task is finished when nothing is left to do in it, whatever it earned.
///
/// @param unit `task` or `step`
record TaskProgress(int finished, int total, String unit) {
    /// Counts tasks, or steps if the state of the tasks is withheld. Acceptance tests are decided only at
    /// submission and do not count.
    ///
    /// @param tasks the check IDs of each task; empty if withheld
    static TaskProgress of(Lab lab, List<List<String>> tasks, Sheet sheet) {
        if (!lab.checks().isEmpty() && lab.checks().stream().allMatch(Check::isAcceptance)) {
            return new TaskProgress(0, 0, "task");
        }
        int finished = 0;
        int total = 0;
        for (List<String> ids : tasks) {
            List<Check> checks = ids.stream()
                    .flatMap(id -> lab.check(id).stream())
                    .filter(check -> !check.isAcceptance())
                    .toList();
            if (!checks.isEmpty()) {
                total++;
                finished += isFinished(checks, sheet) && !isPremature(lab, checks, sheet) ? 1 : 0;
            }
        }
        List<Check> lastStep = lab.checksOf(lab.steps().getLast());
        if (total > 0
                && finished == total
                && !lastStep.isEmpty()
                && lastStep.stream().allMatch(Check::isAcceptance)) {
            // The build is still ahead, so a full bar would mislead.
            return new TaskProgress(0, 0, "task");
        }
        return total == 0
                ? new TaskProgress(sheet.done().size(), lab.steps().size(), "step")
                : new TaskProgress(finished, total, "task");
    }

    /// Returns whether a task's state holds before an action that it needs, which can then undo it.
    private static boolean isPremature(Lab lab, List<Check> checks, Sheet sheet) {
        return checks.stream()
                .filter(check ->
                        check.tense() instanceof Tense.Now && !sheet.skipped().contains(check.id()))
                .filter(check -> !sheet.done().contains(check.step()))
                .anyMatch(check -> check.needs().stream()
                        .flatMap(id -> lab.check(id).stream())
                        .anyMatch(needed -> needed.step().equals(check.step()) && !isFinished(needed, sheet)));
    }

    /// A task that only forbids something holds from the start, so it is finished with its step.
    private static boolean isFinished(List<Check> checks, Sheet sheet) {
        List<Check> work = checks.stream()
                .filter(check -> check.question().isPresent() || check.tense().isDeed())
                .toList();
        return work.isEmpty()
                ? sheet.done().contains(checks.getFirst().step())
                : work.stream().allMatch(check -> isFinished(check, sheet));
    }

    private static boolean isFinished(Check check, Sheet sheet) {
        return sheet.skipped().contains(check.id())
                || sheet.answer(check.id())
                        .filter(answer -> answer.isLocked() || (check.isPrediction() && answer.isGiven()))
                        .isPresent()
                || sheet.verdict(check.id())
                        .filter(verdict -> verdict.state() != Verdict.State.OPEN && !verdict.wasUndone())
                        .isPresent();
    }

    /// Returns a text such as `2 of 10 tasks`.
    String text() {
        return finished + " of " + Plural.of(total, unit);
    }
}
