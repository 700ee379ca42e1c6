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
import io.faultline.lab.course.CourseUnit;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.workbench.model.AttemptId;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class AssignmentAgendaTest {

    private static final Instant NOW = Instant.parse("2027-03-01T12:00:00Z");
    private static final LocalTimes UTC = new LocalTimes(ZoneOffset.UTC);
    private static final CoursePlan COURSE = new CoursePlan(
            "Course",
            IntStream.rangeClosed(1, 7)
                    .mapToObj(n -> new CourseUnit(
                            n,
                            "" + n,
                            "",
                            "",
                            "",
                            Optional.of("lab-" + n),
                            List.of("x"),
                            "",
                            List.of(),
                            Optional.empty(),
                            n))
                    .toList());

    private final List<MyAssignment> mine = new ArrayList<>();

    @Test
    void showsTheUnitThatIsDueNextAndSummarizesTheRest() {
        assignCourse(7, 7);

        assertThat(next()).containsExactly("lab-1", "incidents-unit-1");
        assertThat(agenda().summary(UTC, Set.of())).isEqualTo("12 more to do (next due Mon 15 Mar, 12:00)");
    }

    @Test
    void aCourseWithOneDateShowsItsFirstTwoUnits() {
        assignCourse(7, 0);

        assertThat(next()).containsExactly("lab-1", "incidents-unit-1", "lab-2", "incidents-unit-2");
    }

    @Test
    void overdueWorkComesBeforeWhatIsDueNext() {
        assignCourse(-1, 7);

        assertThat(next()).containsExactly("lab-1", "incidents-unit-1", "lab-2", "incidents-unit-2");
    }

    @Test
    void anOpenExamAndAnAttemptInProgressAreShownWhateverTheirDates() {
        assignCourse(7, 7);
        add("exam", Mode.EXAM, 90, new LateRule.PerDay(10));
        add("started", Mode.GUIDED, 80, new LateRule.PerDay(10), attempt(Optional.empty()));
        add("submitted", Mode.GUIDED, 1, new LateRule.PerDay(10), attempt(Optional.of(NOW)));
        add("too-late", Mode.GUIDED, -1, new LateRule.NotAccepted());

        assertThat(next()).containsExactly("lab-1", "incidents-unit-1", "started", "exam");
        assertThat(agenda().summary(UTC, Set.of())).endsWith("), 1 submitted, 1 closed");
    }

    @Test
    void threeAssignmentsAreAllShown() {
        IntStream.rangeClosed(1, 3).forEach(n -> add("lab-" + n, Mode.GUIDED, n, new LateRule.PerDay(10)));

        assertThat(agenda().others()).isEmpty();
    }

    /// Adds them in reverse, so that neither IDs nor titles give the order.
    private void assignCourse(int firstDue, int interval) {
        for (CourseUnit unit : COURSE.units().reversed()) {
            int due = firstDue + (unit.number() - 1) * interval;
            add(unit.incidentId().orElseThrow(), Mode.CHALLENGE, due, new LateRule.PerDay(10));
            add(unit.lab().orElseThrow(), Mode.GUIDED, due, new LateRule.PerDay(10));
        }
    }

    private void add(String lab, Mode mode, int dueInDays, LateRule late, MyAttempt... tried) {
        Instant due = NOW.plus(Duration.ofDays(dueInDays));
        mine.add(new MyAssignment(
                new AssignmentId(mine.size() + 1),
                "Class",
                lab,
                lab,
                mode,
                Dates.of(NOW.minus(Duration.ofDays(30)), due, due.plus(Duration.ofDays(7))),
                AttemptRule.ANY_NUMBER,
                late,
                List.of(tried),
                false,
                ClassState.OPEN,
                ExamConditions.NONE,
                tried.length,
                List.of()));
    }

    private static MyAttempt attempt(Optional<Instant> submitted) {
        return new MyAttempt(new AttemptId(1), 1, NOW, submitted);
    }

    private AssignmentAgenda agenda() {
        return AssignmentAgenda.of(mine, COURSE, NOW);
    }

    private List<String> next() {
        return agenda().next().stream().map(MyAssignment::lab).toList();
    }
}
