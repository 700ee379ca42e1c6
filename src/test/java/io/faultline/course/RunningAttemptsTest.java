package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.exams.EndingAttempt;
import io.faultline.course.exams.RunningAttempts;
import io.faultline.lab.Mode;
import io.faultline.workbench.model.AttemptId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("database")
class RunningAttemptsTest {
    private static final LateRule PER_DAY = new LateRule.PerDay(10);

    private final ExamClass school = new ExamClass();
    private final RunningAttempts running = school.room.get(RunningAttempts.class);
    private final Assignment exam = school.exam(ExamClass.HOUR);
    private final Set<PersonId> zoe = Set.of(school.zoe.person().id());

    @AfterEach
    void signOut() {
        school.room.accounts.actAsNobody();
    }

    @Test
    void aShorterLimitNamesOnlyTheAttemptsThatItEnds() {
        startAndWork(10);
        school.start(exam, school.room.learner("Bo"));
        school.room.atTheDesk();

        assertThat(withLimit(10)).containsExactly(ending(50, 0));
        assertThat(withLimit(14)).containsExactly(ending(50, 4));
        assertThat(withLimit(15)).isEmpty();
        assertThat(withLimit(2)).extracting(EndingAttempt::learner).containsExactly("Bo", "Zoë");
        assertThat(school.exams.settings(exam.id())).isEqualTo(ExamClass.HOUR);
    }

    @Test
    void anAttemptThatEndsAnywayOrIsSubmittedIsNotNamed() {
        AttemptId attempt = startAndWork(58);
        assertThat(withLimit(60)).isEmpty();
        assertThat(withLimit(59)).containsExactly(ending(2, 1));
        assertThat(running.endedByArchiving(exam.classId())).containsExactly(ending(2, 0));

        school.room.accounts.actAs(school.zoe);
        school.room.bench.handIn(attempt);
        school.room.atTheDesk();
        assertThat(withLimit(1)).isEmpty();
        assertThat(running.endedByArchiving(exam.classId())).isEmpty();
    }

    @Test
    void aPausedAttemptIsNamedToo() {
        startAndWork(10);
        school.exams.setPaused(exam.id(), Optional.empty(), true);
        school.pass(30);
        assertThat(withLimit(8)).containsExactly(ending(50, 0));
        assertThat(withLimit(20)).isEmpty();
    }

    @Test
    void earlierDatesAndTheLateRuleCanEndAnAttempt() {
        startAndWork(10);
        Dates overdue = Dates.of(school.opens, school.at(5), school.at(180));
        Dates closed = Dates.of(school.opens, school.at(5), school.at(5));
        var hour = Optional.of(60);

        assertThat(running.endedBySettings(exam.id(), overdue, PER_DAY, hour)).isEmpty();
        assertThat(running.endedBySettings(exam.id(), overdue, new LateRule.NotAccepted(), hour))
                .hasSize(1);
        assertThat(running.endedBySettings(exam.id(), closed, PER_DAY, Optional.empty()))
                .hasSize(1);
    }

    @Test
    void lessExtraTimeEndsOnlyTheAttemptsOfTheSelectedLearners() {
        school.exams.setExtraTime(exam.classId(), zoe, 50);
        startAndWork(70);

        assertThat(running.endedByExtraTime(exam.classId(), zoe, 0)).containsExactly(ending(20, 0));
        assertThat(running.endedByExtraTime(exam.classId(), zoe, 25)).isEmpty();
        assertThat(running.endedByExtraTime(exam.classId(), Set.of(), 0)).isEmpty();
    }

    @Test
    void aShorterExtensionEndsHomeworkThatHasClosedForTheClass() {
        var other = new ExamClass();
        Assignment homework = other.assign(Mode.GUIDED, PER_DAY);
        PersonId learner = other.zoe.person().id();
        other.room
                .get(Extensions.class)
                .grant(homework.id(), List.of(new Allowance(learner, 60, Optional.empty(), "Was ill")));
        other.pass(200);
        other.start(homework, other.zoe);
        other.room.atTheDesk();
        var attempts = other.room.get(RunningAttempts.class);

        assertThat(attempts.endedByExtension(homework.id(), Set.of(learner), 0)).hasSize(1);
        assertThat(attempts.endedByExtension(homework.id(), Set.of(learner), 30))
                .isEmpty();
        assertThat(attempts.endedByExtension(homework.id(), Set.of(), 0)).isEmpty();
    }

    private AttemptId startAndWork(int minutes) {
        AttemptId attempt = school.start(exam, school.zoe).id();
        school.pass(minutes);
        school.room.atTheDesk();
        return attempt;
    }

    private List<EndingAttempt> withLimit(int minutes) {
        return running.endedBySettings(exam.id(), exam.dates(), exam.late(), Optional.of(minutes));
    }

    private static EndingAttempt ending(int minutesBefore, int minutesAfter) {
        return new EndingAttempt(
                "Zoë", "Final", Optional.of(Duration.ofMinutes(minutesBefore)), Duration.ofMinutes(minutesAfter));
    }
}
