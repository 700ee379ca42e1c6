package io.faultline.ui.course.live;

import io.faultline.account.person.Person;
import io.faultline.course.assignments.Presence;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.ui.shell.Ago;
import io.faultline.workbench.model.AttemptId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// One learner of a class as the screen tells of them. Two equal seats look alike, so nothing need be sent.
///
/// @param attempt  the one that the seat is about
/// @param doing    what it is at
/// @param says     one line on how it goes: `stuck 12 min`
/// @param progress how far they are; none at a free bench
record Seat(
        Person who,
        State state,
        Optional<AttemptId> attempt,
        String doing,
        String says,
        Optional<Progress> progress,
        SeatContext context) {

    private static final String INACTIVE = "No activity in 24 h";

    /// In the order in which an instructor wants to see them.
    enum State {
        STUCK,
        HERE,
        /// Online, but not in the attempt.
        ELSEWHERE,
        AWAY,
        HANDED_IN,
        NEVER
    }

    static Seat of(Person who, Optional<Presence> presence, SeatContext context, int labMinutes, Instant now) {
        return presence.map(at -> {
                    var progress = Progress.of(at, labMinutes, now);
                    var state = state(at, progress, context);
                    return new Seat(
                            who,
                            state,
                            Optional.of(at.attempt()),
                            at.title(),
                            says(state, at, progress, context, now),
                            progress.map(one -> state == State.HERE || state == State.STUCK ? one : still(one)),
                            context);
                })
                .orElseGet(() -> new Seat(
                        who,
                        context.online() ? State.ELSEWHERE : State.NEVER,
                        Optional.empty(),
                        "",
                        context.online() ? "Online, not in a lab" : INACTIVE,
                        Optional.empty(),
                        context));
    }

    /// Returns this seat with the gradebook's status, and with its points once the attempt is submitted.
    Seat withGrade(LearnerGrade grade) {
        String status = grade.status().label();
        if (attempt.isEmpty() || state == State.HANDED_IN) {
            String text = status + (context.online() ? ", online" : "");
            return new Seat(who, state, attempt, doing, text, progress.map(one -> one.withGrade(grade.row())), context);
        }
        return grade.status() == GradeCell.Status.IN_PROGRESS
                ? this
                : new Seat(who, state, attempt, doing, status + " · " + says, progress, context);
    }

    Seat withHelpRequest() {
        var flagged = new SeatContext(
                context.online(), context.purpose(), context.examTime(), context.paused(), true, context.incident());
        return new Seat(who, state, attempt, doing, says, progress, flagged);
    }

    boolean isHere() {
        return context.online();
    }

    private static State state(Presence at, Optional<Progress> progress, SeatContext context) {
        if (at.isHandedIn()) {
            return State.HANDED_IN;
        }
        if (!at.isHere()) {
            return context.online() ? State.ELSEWHERE : State.AWAY;
        }
        return !context.paused() && progress.filter(Progress::isStuck).isPresent() ? State.STUCK : State.HERE;
    }

    private static String says(
            State state, Presence at, Optional<Progress> progress, SeatContext context, Instant now) {
        return switch (state) {
            case STUCK -> "Stuck for " + Ago.length(progress.orElseThrow().idle());
            // An incident has no steps that would show progress.
            case HERE ->
                progress.filter(_ -> context.incident().isEmpty())
                        .map(Seat::moved)
                        .orElse("Online, started " + Ago.words(at.begun(), now));
            case ELSEWHERE -> "Online, on another page";
            case AWAY -> "Last active " + Ago.words(at.lastSeen(), now);
            case HANDED_IN -> context.online() ? "Submitted, online" : "Submitted";
            case NEVER -> INACTIVE;
        };
    }

    private static String moved(Progress progress) {
        if (progress.isDone()) {
            return "All steps done";
        }
        var idle = progress.idle();
        // The time also restarts when the learner arrives, so it does not show that there was progress.
        return idle.toMinutes() < 1 ? "Working" : "No progress for " + Ago.length(idle);
    }

    /// For somebody who is away time does not count: it would only make equal seats differ.
    private static Progress still(Progress one) {
        return new Progress(
                one.done(),
                one.steps(),
                one.step(),
                one.stepNumber(),
                one.points(),
                one.possible(),
                Duration.ZERO,
                one.usual());
    }
}
