package io.faultline.ui.course.mine;

import io.faultline.course.assignments.ClassState;
import io.faultline.course.assignments.ExamConditions;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;

/// What a learner can do with an assignment now: the words on the button, or why there is none.
///
/// @param act  empty when nothing can be done
/// @param why  empty when something can
/// @param left how many attempts are left, in words
record MineState(Optional<String> act, String why, String left) {

    static MineState of(MyAssignment given, LocalTimes times, Instant now) {
        var left = left(given);
        if (given.classState() == ClassState.ARCHIVED) {
            return new MineState(Optional.empty(), "This class is archived.", left);
        }
        if (given.exam().withheld()) {
            return new MineState(
                    Optional.empty(),
                    given.mode() == Mode.EXAM ? "Submit your open exam first." : ExamConditions.WITHHELD,
                    left);
        }
        if (given.open().isPresent() && !isOver(given, now)) {
            return new MineState(Optional.of("Continue"), "", left);
        }
        if (given.classState() == ClassState.CLOSED) {
            return new MineState(Optional.empty(), "This class is closed.", left);
        }
        if (given.exam().endedByRelease()) {
            return new MineState(Optional.empty(), "The exam is over.", left);
        }
        if (now.isBefore(given.dates().opensAt())) {
            return new MineState(
                    Optional.empty(), "Opens " + times.words(given.dates().opensAt(), now) + ".", left);
        }
        if (isOver(given, now)) {
            return new MineState(Optional.empty(), over(given, times, now), left);
        }
        int next = given.used() + 1;
        if (!given.rule().allows(next)) {
            return new MineState(
                    Optional.empty(),
                    given.rule().most() == 1 ? "You have used your only attempt." : "You have used all your attempts.",
                    left);
        }
        if (given.exam().paused()) {
            return new MineState(Optional.empty(), "Your supervisor has paused the exam.", left);
        }
        var worth = given.rule().factor(next);
        return new MineState(
                Optional.of(
                        next == 1
                                ? "Start"
                                : worth.compareTo(BigDecimal.ONE) == 0
                                        ? "Try again"
                                        : "Try again, worth " + percent(worth) + "%"),
                "",
                left);
    }

    /// Returns whether a learner has started a sitting of a final exam that they can still finish.
    static boolean isInSitting(MyAssignment given, Instant now) {
        return given.isInSitting() && endedBecause(given).isEmpty() && !isOver(given, now);
    }

    /// Returns this state for a part that is still to be taken in the current sitting.
    MineState withinSitting() {
        return new MineState(act.map(_ -> "Start"), why, left);
    }

    /// Returns whether the state of the class makes the dates meaningless.
    static boolean isEndedByClass(MyAssignment given) {
        return given.classState() == ClassState.ARCHIVED
                || (given.classState() == ClassState.CLOSED && given.open().isEmpty());
    }

    /// Returns what has ended the assignment regardless of its dates, if anything.
    static Optional<String> endedBecause(MyAssignment given) {
        if (isEndedByClass(given)) {
            return Optional.of(given.classState() == ClassState.ARCHIVED ? "class archived" : "class closed");
        }
        return given.exam().endedByRelease() && given.open().isEmpty()
                ? Optional.of(GivenWords.EXAM_ENDED)
                : Optional.empty();
    }

    private static String left(MyAssignment given) {
        if (given.exam().endedByRelease()) {
            return "no attempts left";
        }
        String worth = GivenWords.worth(given.rule(), given.used() + 1);
        if (given.rule().most() == 0) {
            return "unlimited attempts" + worth;
        }
        int left = Math.max(0, given.rule().most() - given.used());
        return left == 0
                ? "no attempts left"
                : Plural.of(left, "attempt", "attempts") + " left of "
                        + given.rule().most() + worth;
    }

    static boolean isOver(MyAssignment given, Instant now) {
        return end(given).filter(time -> !now.isBefore(time)).isPresent();
    }

    /// Where nothing late counts, nothing is begun that could only be late.
    static Optional<Instant> end(MyAssignment given) {
        return given.late() instanceof LateRule.NotAccepted
                        && given.dates().dueAt().isPresent()
                ? given.dates().dueAt()
                : given.dates().closesAt();
    }

    private static String over(MyAssignment given, LocalTimes times, Instant now) {
        return "Closed " + end(given).map(time -> times.words(time, now)).orElse("") + ".";
    }

    private static String percent(BigDecimal factor) {
        return Count.points(factor.movePointRight(2));
    }
}
