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
record ReferenceTrace(List<Played> moves, List<Check> implied) {

    /// One move and its results.
    ///
    /// @param took        simulated time
    /// @param completed   IDs of the required actions that it completed
    /// @param stepsDone   IDs of all steps that were done after it
    /// @param keepsTiming whether it leads up to a check with `timing`, after the previous completed task
    record Played(Move move, Duration took, Set<String> completed, List<String> stepsDone, boolean keepsTiming) {
        Played keepingTiming() {
            return new Played(move, took, completed, stepsDone, true);
        }
    }

    static ReferenceTrace of(Play play, LabSolution solution) {
        Lab lab = play.lab();
        LabRun run = LabRun.start(play).answering(solution.implied());
        List<Played> moves = new ArrayList<>();
        Set<String> before = Set.of();
        for (Move move : solution.moves()) {
            SimTime start = run.now();
            long undecided = countUndecidedTimedChecks(lab, run);
            run.make(move);
            Set<String> passed = passedActions(lab, run);
            Set<String> completed = new TreeSet<>(passed);
            completed.removeAll(before);
            Duration took = Duration.of(run.now().microsSince(start), ChronoUnit.MICROS);
            moves.add(new Played(move, took, completed, run.grader().sheet().done(), false));
            if (countUndecidedTimedChecks(lab, run) < undecided) {
                keepTimingOfLastTask(moves);
            }
            before = passed;
        }
        return new ReferenceTrace(List.copyOf(moves), solution.implied());
    }

    private static void keepTimingOfLastTask(List<Played> moves) {
        int index = moves.size() - 1;
        do {
            moves.set(index, moves.get(index).keepingTiming());
            index--;
        } while (index >= 0 && moves.get(index).completed().isEmpty());
    }

    private static long countUndecidedTimedChecks(Lab lab, LabRun run) {
        return lab.checks().stream()
                .filter(check -> !check.timing().isEmpty())
                .filter(check ->
                        run.grader().sheet().verdict(check.id()).orElseThrow().state() == Verdict.State.OPEN)
                .count();
    }

    static Set<String> passedActions(Lab lab, LabRun run) {
        Set<String> passed = new TreeSet<>();
        List<Verdict> verdicts = run.grader().sheet().verdicts();
        for (int i = 0; i < verdicts.size(); i++) {
            if (lab.checks().get(i).tense().isDeed() && LabRun.isEarned(verdicts.get(i))) {
                passed.add(verdicts.get(i).checkId());
            }
        }
        return passed;
    }
}
