package io.faultline.workbench;

import io.faultline.console.ShellError;
import io.faultline.grading.Sheet;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabFolder;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.workbench.library.LabFinder;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import io.faultline.workbench.model.UndoPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;

/// An attempt at a shipped lab in a chosen mode, as its learner and an instructor see it.
public final class ModeSeat implements AutoCloseable {
    final TestBench bench = TestBench.inMemory();
    private AttemptId id;

    public ModeSeat(String lab, Mode mode) {
        this(LabLibrary.shipped().lab(lab), mode, 1);
    }

    public ModeSeat(Lab lab, Mode mode, long seed) {
        bench.labs(new LabFinder() {
            @Override
            public Lab current(String name) {
                return lab;
            }

            @Override
            public Optional<LabFolder> folder(String name) {
                return Optional.of(LabLibrary.shipped())
                        .filter(shipped -> shipped.ids().contains(name))
                        .map(shipped -> shipped.folder(name));
            }
        });
        id = bench.around
                .attempts()
                .add(
                        bench.person("learner"),
                        bench.around.tasks().of(new Task.OfLab(lab.id()), Terms.of(mode, seed)),
                        Optional.empty(),
                        Instant.EPOCH);
    }

    public Attempt learner(Purpose purpose) {
        return enter(Optional.empty(), purpose);
    }

    public void commit() {
        bench.commit();
    }

    /// Goes on in the try that Undo starts.
    public void undo(Optional<UndoPoint> target) {
        var started = new Retries(bench.attempts, bench.around, Givens.NONE, Runnable::run)
                .undo(bench.around.attempts().find(id).orElseThrow(), target);
        bench.commit();
        id = started.join();
    }

    public void pass(Duration time) {
        bench.pass(time);
    }

    /// Enters a line at the prompt, and returns all of its output.
    public String run(String line) {
        Attempt learner = learner(Purpose.PRACTICE);
        int before = learner.look().join().newConsole().size();
        var _ = learner.enter(line);
        bench.pass(Duration.ofSeconds(2));
        return learner.look().join().newConsole().stream()
                .skip(before)
                .flatMap(entry -> entry.outcome().stream())
                .flatMap(outcome -> outcome.all().stream())
                .map(ModeSeat::text)
                .collect(Collectors.joining("\n"));
    }

    private static String text(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Accepted accepted -> accepted.refusals().toString();
            case Outcome.Answered(var rows) ->
                rows.cells() + " "
                        + rows.errors().stream().map(ShellError::report).toList();
            case Outcome.Failed(var error) -> error.report();
            default -> outcome.toString();
        };
    }

    public Attempt instructor() {
        return enter(Optional.of("Learner"), Purpose.WITHHELD);
    }

    private Attempt enter(Optional<String> otherOwner, Purpose purpose) {
        LiveAttempt live = bench.attempt(id);
        return new Attempt(
                bench.attempts, live.opening(), Optional.of(live.beginning()), Optional.empty(), otherOwner, purpose);
    }

    /// Answers every question of the first step with its first option.
    public static void answerFirstStep(Attempt attempt) {
        answerStep(attempt, 0);
    }

    /// Answers every question of a step with its first option, as the questions appear.
    public static void answerStep(Attempt attempt, int index) {
        Lab lab = attempt.lab().orElseThrow();
        for (Check check : lab.checksOf(lab.steps().get(index))) {
            sheet(attempt);
            attempt.lab()
                    .orElseThrow()
                    .check(check.id())
                    .flatMap(Check::question)
                    .ifPresent(question -> {
                        var _ = attempt.answer(
                                check.id(), question.options().getFirst().id());
                    });
        }
    }

    static Sheet sheet(Attempt attempt) {
        return attempt.look().join().sheet().orElseThrow();
    }

    @Override
    public void close() {
        bench.close();
    }
}
