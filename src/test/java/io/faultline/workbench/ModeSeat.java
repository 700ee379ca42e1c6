package io.faultline.workbench;

import io.faultline.grading.Sheet;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import java.time.Instant;
import java.util.Optional;

/// An attempt at a shipped lab in a chosen mode, as its learner and an instructor see it.
public final class ModeSeat implements AutoCloseable {
    final TestBench bench = TestBench.inMemory();
    private final AttemptId id;

    public ModeSeat(String lab, Mode mode) {
        id = bench.around
                .attempts()
                .add(
                        bench.person("learner"),
                        bench.around.tasks().of(new Task.OfLab(lab), Terms.of(mode, 1)),
                        Optional.empty(),
                        Instant.EPOCH);
    }

    public Attempt learner(Purpose purpose) {
        return enter(Optional.empty(), purpose);
    }

    Attempt instructor() {
        return enter(Optional.of("Learner"), Purpose.WITHHELD);
    }

    private Attempt enter(Optional<String> otherOwner, Purpose purpose) {
        LiveAttempt live = bench.attempt(id);
        return new Attempt(
                bench.attempts, live.opening(), Optional.of(live.beginning()), Optional.empty(), otherOwner, purpose);
    }

    /// Answers every question of the first step with its first option.
    public static void answerFirstStep(Attempt attempt) {
        Lab lab = attempt.lab().orElseThrow();
        lab.checksOf(lab.steps().getFirst())
                .forEach(check -> check.question().ifPresent(question -> {
                    var _ = attempt.answer(
                            check.id(), question.options().getFirst().id());
                }));
    }

    static Sheet sheet(Attempt attempt) {
        return attempt.look().join().sheet().orElseThrow();
    }

    @Override
    public void close() {
        bench.close();
    }
}
