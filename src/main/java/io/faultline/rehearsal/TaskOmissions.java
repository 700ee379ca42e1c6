package io.faultline.rehearsal;

import io.faultline.grading.Grader;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Plays the reference solution without one of its tasks, as a learner does who skips that task and goes on.
///
/// A command belongs to an action that is not completed without it: one in the earliest such step, and there the one
/// that requires the fewest commands. It never belongs to an action that needs another one that also requires it.
final class TaskOmissions {
    private final Play play;
    private final Lab lab;
    private final LabSolution reference;
    private final List<Progress> progress = new ArrayList<>();

    private final Map<String, Move> earnedTooEarly = new LinkedHashMap<>();
    private final Map<String, Set<Integer>> commands = new TreeMap<>();
    private final Map<Set<Integer>, Outcome> outcomes = new LinkedHashMap<>();

    /// The steps whose actions the reference solution has finished after a move, and those that are done.
    private record Progress(List<Step> finished, List<String> done) {}

    /// The checks that were left open in their own step, and the checks that did not earn their points at submission.
    private record Outcome(List<String> skipped, List<String> lost) {}

    TaskOmissions(Play play, LabSolution reference) {
        this.play = play;
        this.lab = play.lab();
        this.reference = reference;
        traceReference();
        assignCommands();
    }

    private void assignCommands() {
        Map<Integer, List<String>> unassigned = new TreeMap<>();
        for (int i = 0; i < reference.moves().size(); i++) {
            if (reference.moves().get(i) instanceof Move.Typed typed && typed.does()) {
                unassigned.put(i, without(Set.of(i)).skipped());
            }
        }
        for (Step step : lab.steps()) {
            List<String> tasks = lab.checksOf(step).stream()
                    .filter(check -> check.tense().isDeed())
                    .map(Check::id)
                    .sorted(Comparator.comparingLong(
                            task -> requiredBy(task, unassigned).size()))
                    .toList();
            for (String task : tasks) {
                Set<Integer> own = requiredBy(task, unassigned);
                lab.check(task).orElseThrow().needs().forEach(need -> own.removeAll(requiredBy(need, unassigned)));
                if (!own.isEmpty()) {
                    commands.put(task, own);
                    unassigned.keySet().removeAll(own);
                }
            }
        }
    }

    private static Set<Integer> requiredBy(String task, Map<Integer, List<String>> undoneWithout) {
        Set<Integer> lines = new TreeSet<>(undoneWithout.keySet());
        lines.removeIf(line -> !undoneWithout.getOrDefault(line, List.of()).contains(task));
        return lines;
    }

    private void traceReference() {
        LabRun run = LabRun.start(play).answering(reference.implied());
        for (Move move : reference.moves()) {
            findUnreachedPoints(run.grader(), move);
            run.make(move);

            progress.add(new Progress(
                    lab.steps().stream()
                            .filter(step ->
                                    run.grader().actionsFinishedAt(step.id()).isPresent())
                            .toList(),
                    run.grader().sheet().done()));
        }
    }

    private void findUnreachedPoints(Grader grader, Move next) {
        for (Verdict verdict : grader.sheetAtSubmission().verdicts()) {
            if (verdict.state() == Verdict.State.PASSED
                    && grader.sheet().verdict(verdict.checkId()).orElseThrow().state() == Verdict.State.OPEN) {
                earnedTooEarly.putIfAbsent(verdict.checkId(), next);
            }
        }
    }

    /// Returns the tasks that a learner earns by submitting before their step, each with the first move not yet made.
    Map<String, Move> earnedTooEarly() {
        return earnedTooEarly;
    }

    /// Returns whether an action has commands of its own, and is not only the result of another action.
    boolean hasCommands(Check task) {
        return commands.containsKey(task.id());
    }

    /// Returns the IDs of the other checks that are lost if a task is left out, or that only a later step completes.
    List<String> lostWithout(Check task) {
        Outcome outcome = hasCommands(task)
                ? without(Objects.requireNonNull(commands.get(task.id())))
                : play(Set.of(), Optional.of(task));
        return Stream.concat(outcome.lost().stream(), outcome.skipped().stream())
                .filter(id -> !id.equals(task.id()))
                .distinct()
                .toList();
    }

    private Outcome without(Set<Integer> lines) {
        return outcomes.computeIfAbsent(lines, _ -> play(lines, Optional.empty()));
    }

    /// Plays the moves other than the omitted ones.
    ///
    /// @param givenUp a task to skip as soon as its step is reached
    private Outcome play(Set<Integer> omitted, Optional<Check> givenUp) {
        LabRun run = LabRun.start(play)
                .answering(reference.implied().stream()
                        .filter(question -> !givenUp.equals(Optional.of(question)))
                        .toList());
        List<String> skipped = new ArrayList<>();
        for (int i = 0; i < reference.moves().size(); i++) {
            Move move = reference.moves().get(i);
            givenUp.filter(task -> run.grader().hasBegun(task.step()))
                    .ifPresent(task -> run.grader().skip(task.id()));
            if (!omitted.contains(i)) {
                run.attempt(move);
            }
            int before = run.grader().sheet().skipped().size();
            skipped.addAll(catchUp(run.grader(), progress.get(i)));
            if (run.grader().sheet().skipped().size() > before
                    && !move.does()
                    && run.stage().nextFault().isPresent()) {
                run.attempt(move); // the reference solution spent this wait on a fault of the next step
            }
        }
        run.grader().handIn(); // without the health check, because damage is charged in its own right
        Sheet sheet = run.grader().sheet();
        List<String> lost = lab.checks().stream()
                .filter(check -> !check.isAcceptance() && check.points() > 0)
                .filter(check -> isLost(check, sheet.verdict(check.id()).orElseThrow()))
                .map(Check::id)
                .toList();
        return new Outcome(skipped, lost);
    }

    /// The answer to an implied question is arbitrary, so it is lost only if it was not graded.
    private boolean isLost(Check check, Verdict verdict) {
        return reference.implied().contains(check) ? verdict.state() == Verdict.State.OPEN : !LabRun.isEarned(verdict);
    }

    /// Skips what holds up the steps that the reference solution has left behind. Returns those actions, and the
    /// predictions that are not graded without them.
    private List<String> catchUp(Grader grader, Progress target) {
        List<String> skipped = new ArrayList<>();
        for (Step step : target.finished()) {
            skipped.addAll(skipOpen(grader, step, check -> check.tense().isDeed()));
            if (target.done().contains(step.id()) && !grader.isDone(step.id())) {
                skipOpen(grader, step, check -> check.question().isPresent());
            }
            lab.checksOf(step).stream()
                    .filter(check -> check.isPrediction() && check.points() > 0 && grader.isDone(step.id()))
                    .map(Check::id)
                    .filter(id -> grader.sheet().verdict(id).orElseThrow().state() == Verdict.State.OPEN)
                    .forEach(skipped::add);
        }
        return skipped;
    }

    private List<String> skipOpen(Grader grader, Step step, Predicate<Check> kind) {
        List<String> skipped = new ArrayList<>();
        for (Check check : lab.checksOf(step)) {
            if (kind.test(check)
                    && !LabRun.isEarned(grader.sheet().verdict(check.id()).orElseThrow())
                    && grader.skip(check.id())) {
                skipped.add(check.id());
            }
        }
        return skipped;
    }
}
