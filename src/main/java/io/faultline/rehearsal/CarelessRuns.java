package io.faultline.rehearsal;

import io.faultline.blueprint.ScriptLine;
import io.faultline.console.Reply;
import io.faultline.console.ScriptArguments;
import io.faultline.console.Shell;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.state.FabricState;
import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Sentence;
import io.faultline.lab.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Derives careless learners from the reference solution of one variant, and plays them.
final class CarelessRuns {
    /// What a careless learner does wrong.
    enum Kind {
        OTHER_OBJECT,
        OTHER_VALUE,
        PLANNED_STOP,
        UNDO
    }

    /// One careless learner.
    ///
    /// @param origin the move of the reference solution that is changed or undone
    /// @param index  the place of the first careless command in `moves`
    /// @param rank   0 for the first of similar mistakes
    record Mistake(Kind kind, String step, String choice, Move origin, List<Move> moves, int index, int rank) {
        String command() {
            return moves.get(index).text();
        }
    }

    /// A task that the reference solution itself undoes.
    record Lapse(String check, String step, Move move) {}

    /// @param passed the required actions that had passed after it, if it finished the actions of a step
    private record Traced(Move move, String step, FabricState before, SimTime at, Set<String> passed) {}

    private final Play play;
    private final LabSolution golden;
    private final LabRun reference;
    private final List<Traced> trace = new ArrayList<>();
    private final List<Lapse> lapses = new ArrayList<>();

    CarelessRuns(Play play, LabSolution golden) {
        this.play = play;
        this.golden = golden;
        reference = LabRun.start(play).answering(golden.implied());
        for (Move written : golden.moves()) {
            Move move = written instanceof Move.Typed typed ? reference.resolve(typed) : written;
            String step = currentStep();
            FabricState before = reference.stage().state();
            SimTime at = reference.now();
            reference.make(move);
            trace.add(new Traced(
                    move,
                    step,
                    before,
                    at,
                    currentStep().equals(step) ? Set.of() : ReferenceTrace.passedActions(play.lab(), reference)));
            reference.grader().sheet().verdicts().stream()
                    .filter(Verdict::wasUndone)
                    .forEach(verdict -> lapses.add(new Lapse(verdict.checkId(), step, move)));
        }
    }

    List<Lapse> lapses() {
        return lapses;
    }

    List<Mistake> mistakes() {
        List<Integer> commands = IntStream.range(0, trace.size())
                .filter(i -> trace.get(i).move() instanceof Move.Typed typed && typed.does())
                .boxed()
                .toList();
        List<Mistake> mistakes = new ArrayList<>();
        for (int index : commands) {
            Traced traced = trace.get(index);
            Substitution.in(traced.move().text(), traced.before())
                    .forEach(change -> substitute(index, change, mistakes));
            stopBeforeFailure(index, mistakes);
            undo(traced, traced.step().equals(trace.get(commands.getLast()).step()), mistakes);
        }
        return mistakes;
    }

    /// A wrong object is used once, and by a second learner for the rest of the step.
    private void substitute(int index, Substitution change, List<Mistake> mistakes) {
        Traced traced = trace.get(index);
        Kind kind = change.object() ? Kind.OTHER_OBJECT : Kind.OTHER_VALUE;
        List<Move> once = new ArrayList<>(golden.moves());
        once.set(index, typed(change.applyTo(traced.move().text())));
        mistakes.add(new Mistake(kind, traced.step(), change.choice(), traced.move(), once, index, change.rank()));
        List<Move> throughout = new ArrayList<>(once);
        for (int i = index + 1;
                change.object() && i < trace.size() && trace.get(i).step().equals(traced.step());
                i++) {
            if (trace.get(i).move() instanceof Move.Typed later && later.text().contains(change.word())) {
                throughout.set(i, typed(change.continueIn(later.text())));
            }
        }
        if (!throughout.equals(once)) {
            mistakes.add(
                    new Mistake(kind, traced.step(), change.choice(), traced.move(), throughout, index, change.rank()));
        }
    }

    /// Cutting the power of a node that has already left the cluster tests nothing.
    private void stopBeforeFailure(int index, List<Mistake> mistakes) {
        Traced traced = trace.get(index);
        List<Command> commands = commandsOf(traced);
        if (commands.size() == 1
                && commands.getFirst() instanceof Incident.FailHost failure
                && traced.before().isNode(failure.host())) {
            List<Move> moves = new ArrayList<>(golden.moves());
            moves.set(
                    index,
                    typed("Stop-ClusterNode "
                            + ScriptArguments.quote(failure.host().name()) + "; " + lineOf(traced)));
            mistakes.add(new Mistake(Kind.PLANNED_STOP, traced.step(), "planned stop", traced.move(), moves, index, 0));
        }
    }

    private List<Command> commandsOf(Traced traced) {
        return Shell.interpret(traced.before(), traced.at(), lineOf(traced), play.consoleOptions())
                        instanceof Reply.Commands given
                ? given.commands()
                : List.of();
    }

    private static String lineOf(Traced traced) {
        return ScriptLine.of("", 0, traced.move().text()).command();
    }

    /// Migrations and repairs in earlier steps are experiments; only those of the last step are a result.
    private void undo(Traced traced, boolean lastStep, List<Mistake> mistakes) {
        for (Command command : commandsOf(traced)) {
            InverseCommands.ofConfiguration(command, traced.before())
                    .or(() -> lastStep ? InverseCommands.ofOperation(command, traced.before()) : Optional.empty())
                    .ifPresent(inverse -> {
                        List<Move> moves = new ArrayList<>(golden.moves());
                        moves.add(typed(Shell.print(reference.stage().state(), reference.now(), inverse)));
                        moves.add(typed("settle"));
                        mistakes.add(new Mistake(
                                Kind.UNDO,
                                traced.step(),
                                "undo " + Substitution.cmdletOf(lineOf(traced)),
                                traced.move(),
                                moves,
                                trace.size(),
                                0));
                    });
        }
    }

    /// Returns whether the careless command is accepted, makes a difference, and costs nothing. A task that stays open
    /// where the reference solution finishes its step counts as lost, even if later commands would complete it.
    boolean earnsFullPoints(Mistake mistake) {
        LabRun run = LabRun.start(play).answering(golden.implied());
        mistake.moves().subList(0, mistake.index()).forEach(run::make);
        FabricState before = run.stage().state();
        for (int i = mistake.index(); i < mistake.moves().size(); i++) {
            boolean accepted = run.attempt(mistake.moves().get(i));
            if (i == mistake.index()
                    && (!accepted
                            || run.stage().state().equals(mistake.kind() == Kind.UNDO ? before : stateAfter(i)))) {
                return false;
            }
            if (i < trace.size()
                    && !trace.get(i).passed().isEmpty()
                    && !ReferenceTrace.passedActions(play.lab(), run)
                            .containsAll(trace.get(i).passed())) {
                return false;
            }
        }
        // Answers do not count: a learner would adapt them to what happened.
        return run.sheet().guards().stream().allMatch(guard -> guard.state() == Verdict.State.OPEN)
                && play.lab().checks().stream()
                        .filter(check -> check.question().isEmpty())
                        .allMatch(check -> run.sheet()
                                .verdict(check.id())
                                .filter(LabRun::isEarned)
                                .isPresent())
                && run.healthLosses().isEmpty();
    }

    private FabricState stateAfter(int index) {
        return index + 1 < trace.size()
                ? trace.get(index + 1).before()
                : reference.stage().state();
    }

    private String currentStep() {
        return play.lab().steps().stream()
                .map(Step::id)
                .filter(id -> reference.grader().actionsFinishedAt(id).isEmpty())
                .findFirst()
                .orElse(play.lab().steps().getLast().id());
    }

    private static Move typed(String text) {
        return new Move.Typed("", 0, text, Sentence.of(text));
    }
}
