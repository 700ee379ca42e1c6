package io.faultline.rehearsal;

import io.faultline.console.CommandTraits;
import io.faultline.grading.Verdict;
import io.faultline.grading.task.CheckProgress;
import io.faultline.grading.task.TaskProgress;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Sentence;
import io.faultline.lab.Step;
import io.faultline.lab.Tense;
import io.faultline.lab.TextBlock;
import io.faultline.rehearsal.guidance.TaskWait;
import io.faultline.simulation.ExpectedTimers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The commands that lead through the tasks of a lab, as its guided text or its reference solution has them.
@NullMarked
record TaskRoute(Play play, List<Leg> legs) {
    private static final int MAX_INSTANTS = 20_000;
    private static final Pattern VARIABLE = Pattern.compile("\\$(?!true|false|null)\\p{L}");

    /// A task with an action, and the commands since the previous such task.
    ///
    /// @param waitsBefore the indexes of the commands before which the text says to wait
    /// @param firstOwn the index of the first command that stands below the task itself
    record Leg(TextBlock.Task task, List<Move.Typed> moves, Set<Integer> waitsBefore, int firstOwn) {}

    static TaskRoute ofText(Play play) {
        List<Leg> legs = new ArrayList<>();
        List<Move.Typed> moves = new ArrayList<>();
        Set<Integer> waits = new HashSet<>();
        int[] firstOwn = {0};
        Consumer<TextBlock.Task> endLeg = task -> {
            legs.add(new Leg(task, List.copyOf(moves), Set.copyOf(waits), firstOwn[0]));
            moves.clear();
            waits.clear();
        };
        for (Step step : play.lab().filled(play.variant()).steps()) {
            Optional<TextBlock.Task> open = Optional.empty();
            for (TextBlock block : step.inMode(Mode.GUIDED).text()) {
                if (block instanceof TextBlock.Task task) {
                    open.ifPresent(endLeg);
                    firstOwn[0] = moves.size();
                    open = Optional.of(task).filter(_ -> hasAction(play.lab(), task));
                } else if (block instanceof TextBlock.Wait) {
                    waits.add(moves.size());
                } else if (block instanceof TextBlock.Run run
                        && !run.modes().isEmpty()
                        && !CommandTraits.isReadOnly(run.line())) {
                    moves.add(new Move.Typed(step.file(), 0, run.line(), Sentence.of(run.line())));
                }
            }
            open.ifPresent(endLeg);
        }
        return new TaskRoute(play, legs);
    }

    /// Plays the solution once, to find the move that finishes each task.
    static TaskRoute ofSolution(TaskRoute text, LabSolution solution) {
        LabRun run = LabRun.start(text.play).answering(solution.implied());
        Iterator<Move> rest = solution.moves().iterator();
        List<Leg> legs = new ArrayList<>();
        for (Leg leg : text.legs) {
            List<Move.Typed> moves = new ArrayList<>();
            while (rest.hasNext() && text.isOpen(leg, run.stage())) {
                Move move = rest.next();
                run.make(move);
                if (move instanceof Move.Typed typed) {
                    moves.add(typed);
                }
            }
            legs.add(new Leg(leg.task(), moves, Set.of(), 0));
        }
        return new TaskRoute(text.play, legs);
    }

    private static boolean hasAction(Lab lab, TextBlock.Task task) {
        return task.checks().stream()
                .flatMap(id -> lab.check(id).stream())
                .anyMatch(check -> check.tense().isDeed() && !check.isAcceptance());
    }

    /// Plays the open tasks from one leg up to another, and returns whether each of them was achieved. As on the page,
    /// a command that fails while something is under way is run again after the wait.
    ///
    /// @param due selects the commands of a leg that are still to be run, by their index
    /// @param patient whether each command first waits for what is under way, even if the text does not say so
    boolean follow(Stage stage, int first, int last, IntPredicate due, boolean patient) {
        LabRun run = LabRun.on(play, stage);
        IntStream.rangeClosed(first, last)
                .filter(i -> isOpen(legs.get(i), stage))
                .limit(1)
                .filter(i -> legs.subList(i, last + 1).stream()
                        .flatMap(leg -> leg.moves().stream())
                        .anyMatch(move -> VARIABLE.matcher(move.text()).find()))
                .forEach(i -> run.adoptVariablesOf(playUpTo(i, due)));
        return follow(run, first, last, due, patient);
    }

    /// Plays the route from the start of the lab, and stops before the first due command of a leg.
    private LabRun playUpTo(int leg, IntPredicate due) {
        LabRun run = LabRun.start(play);
        if (leg > 0) {
            follow(run, 0, leg - 1, _ -> true, true);
        }
        List<Move.Typed> moves = legs.get(leg).moves();
        IntStream.range(0, moves.size()).takeWhile(due.negate()).forEach(i -> run.attempt(moves.get(i)));
        return run;
    }

    private boolean follow(LabRun run, int first, int last, IntPredicate due, boolean patient) {
        Stage stage = run.stage();
        run.answering(play.lab().checks().stream()
                .filter(check -> check.question().isPresent())
                .toList());
        for (Leg leg : legs.subList(first, last + 1)) {
            if (!isOpen(leg, stage)) {
                continue;
            }
            for (int i : IntStream.range(0, leg.moves().size()).filter(due).toArray()) {
                if (patient || leg.waitsBefore().contains(i)) {
                    awaitWhatIsUnderWay(run, leg);
                }
                if (!run.attempt(leg.moves().get(i)) && awaitWhatIsUnderWay(run, leg) && isOpen(leg, stage)) {
                    run.attempt(leg.moves().get(i));
                }
            }
            // The next task can decide an action that must come before its event.
            boolean decidedLater = !leg.equals(legs.get(last))
                    && !leg.waitsBefore().contains(leg.moves().size())
                    && openActions(leg, stage).allMatch(check -> check.tense() instanceof Tense.Before);
            if (!decidedLater && !await(run, leg, true)) {
                return false;
            }
        }
        return progress(legs.get(last), stage).checks().stream()
                .noneMatch(one ->
                        one.check().tense().isDeed() && (one.state() == Verdict.State.FAILED || one.isStillSkipped()));
    }

    /// Returns whether there was anything to wait for.
    private boolean awaitWhatIsUnderWay(LabRun run, Leg leg) {
        boolean underWay = agenda(run.stage()).isUnderWay();
        if (underWay) {
            await(run, leg, false);
        }
        return underWay;
    }

    /// Returns whether the task has got its result.
    private boolean await(LabRun run, Leg leg, boolean untilResult) {
        Stage stage = run.stage();
        TaskWait wait = TaskWait.begin(agenda(stage), untilResult);
        for (int i = 0; i < MAX_INSTANTS && isOpen(leg, stage); i++) {
            Optional<SimTime> limit = wait.nextLimit(agenda(stage));
            if (limit.isEmpty() || !stage.advanceToNext(limit.get())) {
                break;
            }
            run.answerImplied();
        }
        return !isOpen(leg, stage);
    }

    boolean isOpen(Leg leg, Stage stage) {
        return openActions(leg, stage).findAny().isPresent();
    }

    private Stream<Check> openActions(Leg leg, Stage stage) {
        return progress(leg, stage).checks().stream()
                .filter(one -> one.isOpen() && one.check().tense().isDeed())
                .map(CheckProgress::check);
    }

    private TaskProgress progress(Leg leg, Stage stage) {
        return TaskProgress.of(
                play.lab(), leg.task(), stage.grader().orElseThrow().sheet(), true);
    }

    private static TaskWait.Agenda agenda(Stage stage) {
        return new TaskWait.Agenda(stage.now(), ExpectedTimers.of(stage.state(), stage.pending()), stage.nextFault());
    }
}
