package io.faultline.rehearsal;

import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// What each move of a reference solution achieved. Derived learners read from it what a wait is for.
record ReferenceTrace(List<Played> moves) {

    /// One move and its results.
    ///
    /// @param took        simulated time
    /// @param completed   IDs of the required actions that it completed
    /// @param stepsDone   IDs of all steps that were done after it
    /// @param keepsTiming whether a check with `timing` was undecided in the current step
    record Played(Move move, Duration took, Set<String> completed, List<String> stepsDone, boolean keepsTiming) {}

    static ReferenceTrace of(Play play, LabSolution solution) {
        Lab lab = play.lab();
        LabRun run = LabRun.start(play);
        List<Played> moves = new ArrayList<>();
        Set<String> before = Set.of();
        for (Move move : solution.moves()) {
            SimTime start = run.now();
            boolean keepsTiming = lab.checks().stream().anyMatch(check -> isTimedAndPending(check, run));
            run.make(move);
            Set<String> passed = passedActions(lab, run);
            Set<String> completed = new TreeSet<>(passed);
            completed.removeAll(before);
            Duration took = Duration.of(run.now().microsSince(start), ChronoUnit.MICROS);
            moves.add(new Played(move, took, completed, run.sheet().done(), keepsTiming));
            before = passed;
        }
        return new ReferenceTrace(List.copyOf(moves));
    }

    private static boolean isTimedAndPending(Check check, LabRun run) {
        return !check.timing().isEmpty()
                && run.grader().isOpen(check.step())
                && run.sheet().verdict(check.id()).orElseThrow().state() == Verdict.State.OPEN;
    }

    static Set<String> passedActions(Lab lab, LabRun run) {
        Set<String> passed = new TreeSet<>();
        List<Verdict> verdicts = run.sheet().verdicts();
        for (int i = 0; i < verdicts.size(); i++) {
            if (lab.checks().get(i).tense().isDeed() && LabRun.isEarned(verdicts.get(i))) {
                passed.add(verdicts.get(i).checkId());
            }
        }
        return passed;
    }
}
