package io.faultline.ui.course.mine;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.ClassState;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.ExamConditions;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.assignments.MyAttempt;
import io.faultline.lab.Mode;
import io.faultline.lab.course.CoursePlan;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.workbench.model.AttemptId;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MineStateTest {

    private static final Instant NOW = Instant.parse("2026-11-23T10:00:00Z");
    private static final Dates OPEN = Dates.of(in(-2), in(3), in(5));
    private static final MyAttempt DONE = new MyAttempt(new AttemptId(1), 1, in(-1), Optional.of(in(-1)));
    private static final MyAttempt BEGUN = new MyAttempt(new AttemptId(2), 2, in(-1), Optional.empty());

    @Test
    void theButtonSaysWhatComesNext() {
        assertThat(state(OPEN).act()).contains("Start");
        assertThat(state(OPEN, DONE).act()).contains("Try again, worth 80%");
        assertThat(state(OPEN, DONE, BEGUN).act()).contains("Continue");
    }

    @Test
    void whereNothingCanBeDoneTheReasonStandsInstead() {
        assertThat(state(Dates.of(in(1), in(3), in(5))).why()).isEqualTo("Opens Tue 24 Nov, 10:00.");
        assertThat(state(Dates.of(in(-9), in(-3), in(-1))).why()).isEqualTo("Closed Sun 22 Nov, 10:00.");
        assertThat(state(OPEN, DONE, DONE).why()).isEqualTo("You have used all your attempts.");
        assertThat(state(OPEN, DONE, DONE).act()).isEmpty();
    }

    @Test
    void whereNothingLateCountsItIsOverOnceItIsDue() {
        var given = given(Dates.of(in(-9), in(-1), in(5)), new LateRule.NotAccepted());
        assertThat(MineState.of(given, times(), NOW).why()).isEqualTo("Closed Sun 22 Nov, 10:00.");
    }

    @Test
    void attemptsThatAreLeftAreCounted() {
        assertThat(state(OPEN).left()).isEqualTo("2 attempts left of 2, worth 100 and 80%");
        assertThat(state(OPEN, DONE).left()).isEqualTo("1 attempt left of 2, worth 80%");
        assertThat(state(OPEN, DONE, DONE).left()).isEqualTo("no attempts left");
    }

    @Test
    void aReleasedExamOffersNoFurtherAttempt() {
        var exam = new ExamConditions(Optional.empty(), Optional.empty(), false, false, false, true, true, false);
        var given = given(OPEN, new LateRule.PerDay(10), DONE).with(OPEN, ClassState.OPEN, exam);

        assertThat(MineState.of(given, new LocalTimes(ZoneOffset.UTC), NOW))
                .isEqualTo(new MineState(Optional.empty(), "The exam is over.", "no attempts left"));
    }

    @Test
    void practiceThatTheFinalExamWithholdsOffersNoStart() {
        var given = given(OPEN, new LateRule.PerDay(10));
        var times = new LocalTimes(ZoneOffset.UTC);

        assertThat(MineState.of(given, times, NOW).act()).contains("Start");
        assertThat(MineState.of(given.with(OPEN, ClassState.OPEN, ExamConditions.ofOtherWork(true)), times, NOW)
                        .act())
                .isEmpty();
    }

    @Test
    void theBriefingGivesTheExactLimitAndSaysWhenTheScoreAppears() {
        var exam = new ExamConditions(
                Optional.of(Duration.ofSeconds(90)), Optional.empty(), false, false, false, true, false, false);
        var given = given(OPEN, new LateRule.PerDay(10)).with(OPEN, ClassState.OPEN, exam);

        assertThat(String.join(" ", ExamBriefing.of(given, false, Optional.empty(), NOW)))
                .contains(
                        "You have 1 min 30 s from",
                        "Closed until you submit: other labs and results, the simulation notes",
                        "hidden until your instructor releases the grades");
    }

    @Test
    void whatIsDueNextComesFirstAndWhatIsClosedLast() {
        var closed = given(Dates.of(in(-9), in(-3), in(-1)), new LateRule.PerDay(10));
        var later = given(Dates.of(in(-9), in(9), in(9)), new LateRule.PerDay(10));
        var next = given(OPEN, new LateRule.PerDay(10));
        var coming = given(Dates.of(in(1), in(2), in(2)), new LateRule.PerDay(10));
        var agenda = AssignmentAgenda.of(List.of(closed, coming, later, next), CoursePlan.NONE, NOW);
        assertThat(Stream.concat(agenda.next().stream(), agenda.others().stream()))
                .containsExactly(next, later, coming, closed);
    }

    @Test
    void aClosedClassLetsOnlyAnOpenAttemptContinueAndAnArchivedOneNothing() {
        var dates = Dates.of(in(-1), in(7), in(8));
        var open = new MyAttempt(new AttemptId(1), 1, in(-1), Optional.empty());

        assertThat(inClass(ClassState.CLOSED, dates).why()).isEqualTo("This class is closed.");
        assertThat(inClass(ClassState.CLOSED, dates, open).act()).contains("Continue");
        assertThat(inClass(ClassState.ARCHIVED, dates, open).why()).isEqualTo("This class is archived.");
    }

    private static MineState inClass(ClassState state, Dates dates, MyAttempt... tried) {
        var given = given(dates, new LateRule.PerDay(10), tried).with(dates, state, ExamConditions.NONE);
        return MineState.of(given, times(), NOW);
    }

    private static MineState state(Dates dates, MyAttempt... tried) {
        return MineState.of(given(dates, new LateRule.PerDay(10), tried), times(), NOW);
    }

    private static MyAssignment given(Dates dates, LateRule late, MyAttempt... tried) {
        return new MyAssignment(
                new AssignmentId(1),
                "HA-24",
                "Pull the plug",
                "pull-the-plug",
                Mode.EXAM,
                dates,
                new AttemptRule(2, List.of(1.0, 0.8)),
                late,
                List.of(tried),
                false,
                ClassState.OPEN,
                ExamConditions.NONE,
                tried.length,
                List.of());
    }

    private static LocalTimes times() {
        return new LocalTimes(ZoneOffset.UTC);
    }

    private static Instant in(int days) {
        return NOW.plus(Duration.ofDays(days));
    }
}
