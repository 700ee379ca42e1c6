package io.faultline.rehearsal;

import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Fault;
import io.faultline.lab.Lab;
import io.faultline.lab.Sentence;
import io.faultline.lab.Step;
import io.faultline.rehearsal.ReferenceTrace.Played;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Plays a reference solution as a [DerivedLearner] would.
final class LearnerRun {
    private static final Duration READING_TIME = Duration.ofMinutes(5);
    /// How much longer than the reference solution the stepping learner waits for a task.
    private static final Duration STEPPING_PATIENCE = Duration.ofDays(1);
    /// How long before a deadline stepping stops.
    private static final long DEADLINE_MARGIN_MICROS = 60_000_000;

    private static final Move SETTLE = new Move.Typed("", 0, "settle", Sentence.of("settle"));

    private final Lab lab;
    private final DerivedLearner learner;
    private final LabRun run;
    private final List<Postponed> postponed = new ArrayList<>();
    private boolean skippedWait;

    private record Postponed(String step, Move answer) {}

    private LearnerRun(Play play, ReferenceTrace reference, DerivedLearner learner) {
        this.lab = play.lab();
        this.learner = learner;
        this.run = LabRun.start(play).answering(reference.implied());
    }

    static LabRun play(Play play, ReferenceTrace reference, DerivedLearner learner) {
        LearnerRun playing = new LearnerRun(play, reference, learner);
        for (Played played : reference.moves()) {
            playing.make(played);
        }
        playing.postponed.forEach(held -> playing.run.attempt(held.answer()));
        if (!playing.run.isPerfect()) {
            playing.run.attempt(SETTLE); // nobody submits while the last operation is running
        }
        return playing.run;
    }

    private void make(Played played) {
        switch (played.move()) {
            case Move.Said said -> answer(said);
            case Move.Skip skip -> run.attempt(skip);
            case Move.Typed typed when played.keepsTiming() -> run.attempt(typed);
            case Move.Typed typed when typed.does() -> command(typed, played);
            case Move.Typed _ -> await(played);
        }
        while (!postponed.isEmpty() && isDue(postponed.getFirst(), played)) {
            run.attempt(postponed.removeFirst().answer());
        }
    }

    private void answer(Move.Said said) {
        said.answers().forEach((id, text) -> {
            Check check = lab.check(id).orElseThrow();
            Move one = new Move.Said(said.file(), said.line(), said.text(), new LinkedHashMap<>(Map.of(id, text)));
            if (learner == DerivedLearner.STEP_AHEAD && !check.isPrediction()) {
                postponed.add(new Postponed(check.step(), one));
            } else {
                run.attempt(one);
            }
        });
    }

    /// An answer is given after the work of the next step, or at once if the lab waits for it to inject a fault.
    private boolean isDue(Postponed held, Played played) {
        List<String> following = lab.steps().stream()
                .filter(step -> step.needs().contains(held.step()))
                .map(Step::id)
                .toList();
        return played.stepsDone().containsAll(following)
                || lab.faults().stream()
                        .anyMatch(fault -> fault.anchor() == Fault.Anchor.STEP_OPENED
                                && played.stepsDone()
                                        .containsAll(lab.step(fault.step())
                                                .orElseThrow()
                                                .needs())
                                && run.grader().openedAt(fault.step()).isEmpty());
    }

    private void command(Move.Typed typed, Played played) {
        if (learner == DerivedLearner.READING) {
            run.advanceTo(run.now().plus(READING_TIME));
        }
        Move.Typed command = run.resolve(typed);
        boolean accepted = run.attempt(command);
        if (learner == DerivedLearner.REPEATING) {
            run.attempt(command);
        } else if (!accepted && skippedWait) {
            // The error says that it was too early, so the learner waits and runs the command again.
            run.attempt(SETTLE);
            skippedWait = false;
            run.attempt(command);
        }
        if (learner == DerivedLearner.BACK_TO_BACK) {
            awaitTasks(played);
        }
    }

    private void await(Played wait) {
        boolean settles = wait.move().text().strip().equals("settle");
        switch (learner) {
            case BACK_TO_BACK -> {
                skippedWait = true;
                if (!wait.completed().isEmpty()) {
                    awaitTasks(wait);
                } else if (!settles) {
                    run.attempt(wait.move());
                }
            }
            case STEPPING -> step(wait, settles);
            case STEP_AHEAD, REPEATING, READING -> run.attempt(wait.move());
        }
    }

    private void awaitTasks(Played wait) {
        SimTime limit = run.now().plus(wait.took()).plus(Rehearsal.SETTLE);
        boolean more = true;
        while (more && !hasCompleted(wait)) {
            more = run.stage().advanceToNext(limit);
        }
    }

    private boolean hasCompleted(Played wait) {
        return ReferenceTrace.passedActions(lab, run).containsAll(wait.completed());
    }

    /// Steps until the time of the wait has passed and its tasks are complete. If no event is pending, the clock
    /// has to run instead.
    private void step(Played wait, boolean settles) {
        SimTime end = run.now().plus(wait.took());
        SimTime giveUp = end.plus(STEPPING_PATIENCE);
        while (end.isAfter(run.now()) || (giveUp.isAfter(run.now()) && !hasCompleted(wait))) {
            Optional<SimTime> event = Stream.concat(run.stage().nextDue().stream(), run.stage().nextFault().stream())
                    .min(Comparator.naturalOrder());
            if (event.isEmpty() && settles && hasCompleted(wait)) {
                return;
            }
            SimTime idleUntil = end.isAfter(run.now()) ? end : giveUp;
            SimTime target = event.filter(due -> due.isAfter(run.now())).orElse(idleUntil);
            Optional<SimTime> stop = run.grader()
                    .deadline()
                    .map(deadline -> deadline.plusMicros(-DEADLINE_MARGIN_MICROS))
                    .filter(time -> time.isAfter(run.now()) && target.isAfter(time));
            run.advanceTo(stop.orElse(target));
        }
    }
}
