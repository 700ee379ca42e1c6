package io.faultline.ui.course.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.Admission;
import io.faultline.course.Attendance;
import io.faultline.course.CourseRoom;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.Presence;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.classes.ClassId;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.course.live.ClassActivities;
import io.faultline.course.live.ClassActivity;
import io.faultline.lab.Mode;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Task;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class SeatContextTest {

    private final CourseRoom room = new CourseRoom().started();
    private final ClassId classId = room.theClass().id();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void anOpenExamComesBeforeASubmittedLabInAnotherTab() {
        Admission ada = room.learner("Ada");
        AttemptId practice = room.bench.workbench.open(new Task.OfLab("one-host-too-many"));
        room.bench.handIn(practice);
        room.bench.workbench.enter(practice).subscribe(_ -> {}, () -> {});
        assertThat(seat().context().summary()).startsWith("Practice: Plan N+1");
        assertThat(seat().says()).isEqualTo("Submitted, online");

        Assignment exam = room.assign(new AssignmentPlan(
                CourseRoom.LAB,
                "Final",
                Mode.EXAM,
                Dates.from(room.accounts.clock.instant()),
                AttemptRule.ANY_NUMBER,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE));
        room.get(Exams.class).configure(exam.id(), new ExamSettings(Optional.of(45), true, false, false, false));
        room.accounts.actAs(ada);
        AttemptId sitting = ((StartResult.At) room.assignments.start(exam.id())).attempt();
        room.bench.workbench.enter(sitting);
        assertThat(seat().attempt()).contains(sitting);
        assertThat(seat().context().summary()).isEqualTo("45 min left · Exam: Final");

        room.get(Exams.class).setPaused(exam.id(), Optional.empty(), true);
        assertThat(seat().context().summary()).isEqualTo("Paused, 45 min left · Exam: Final");
        assertThat(room.get(ClassActivities.class).find(classId, Set.of()).otherExamAttempts())
                .extracting(Presence::attempt)
                .containsExactly(sitting);
    }

    @Test
    void learnersOnOtherPagesAreOnlineAndAPausedOneIsNotStuck() {
        Presence idle = Learners.here(Learners.CY, 40, 30, 1);
        var activity = new ClassActivity(
                Set.of(Learners.ADA.id(), Learners.BO.id()),
                Map.of(),
                Map.of(idle.attempt(), AttemptAccess.paused("", Optional.empty())),
                List.of(),
                Map.of());
        var attempts = List.of(Learners.away(Learners.BO, 5), idle);

        Room shown = Room.of(Learners.ROSTER, attempts, activity, _ -> Learners.MINUTES, Room.BY_NAME, Learners.NOW);

        assertThat(shown.seats())
                .extracting(Seat::says)
                .containsExactly("Online, not in a lab", "Online, on another page", "No progress for 30 min");
        assertThat(shown.here()).isEqualTo(3);
        assertThat(shown.stuck()).isZero();
    }

    private Seat seat() {
        room.bench.commit();
        room.atTheDesk();
        var attempts = room.get(Attendance.class).of(classId);
        var activity = room.get(ClassActivities.class)
                .find(classId, attempts.stream().map(Presence::attempt).collect(Collectors.toSet()));
        return Room.of(
                        room.courses.roster(classId),
                        attempts,
                        activity,
                        _ -> 0,
                        Room.BY_NAME,
                        room.accounts.clock.instant())
                .seats()
                .getFirst();
    }
}
