package io.faultline.ui.shell.progress;

import static io.faultline.ui.shell.progress.Activity.State.FAILED;
import static io.faultline.ui.shell.progress.Activity.State.IN_PROGRESS;
import static io.faultline.ui.shell.progress.Activity.State.NOT_STARTED;
import static io.faultline.ui.shell.progress.Activity.State.SOLVED;
import static io.faultline.ui.shell.progress.Activity.State.SUBMITTED;
import static io.faultline.ui.shell.progress.Activity.State.UNAIDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.PersonId;
import io.faultline.course.incidents.IncidentRecord;
import io.faultline.course.incidents.IncidentStatus;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.ui.shell.AssignedLabs;
import io.faultline.ui.shell.progress.Activity.State;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptRow;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CourseProgressTest {
    private static final LabLibrary LIBRARY = LabLibrary.shipped();

    @Test
    void continueStartsAtTheBeginningAndGoesOnFromTheLastWork() {
        assertThat(next(course(List.of(), NOT_STARTED, NOT_STARTED))).contains("1");
        assertThat(next(course(List.of(2, 1), IN_PROGRESS, IN_PROGRESS, NOT_STARTED)))
                .contains("2");
        assertThat(next(course(List.of(2, 1), IN_PROGRESS, SOLVED, NOT_STARTED)))
                .contains("3");
        assertThat(next(course(List.of(99, 2), NOT_STARTED, FAILED, NOT_STARTED)))
                .contains("2");
        assertThat(next(course(List.of(3), NOT_STARTED, UNAIDED, SUBMITTED))).contains("1");
    }

    @Test
    void continueNeverPassesOverAPendingAssignmentAndTakesTheOneDueFirst() {
        CourseProgress course = course(List.of(3), NOT_STARTED, NOT_STARTED, SOLVED, NOT_STARTED, NOT_STARTED);

        assertThat(next(withPending(course, "2", "1", "4"))).contains("2");
        assertThat(next(withPending(course, "4", "1"))).contains("4");
        assertThat(next(withPending(course, "other", "5"))).contains("4");
        assertThat(withPending(course, "other").isAssignmentFirst()).isTrue();
        assertThat(course.isAssignmentFirst()).isFalse();
    }

    private static CourseProgress withPending(CourseProgress course, String... labs) {
        return new CourseProgress(
                course.title(),
                course.units(),
                course.recent(),
                Stream.of(labs)
                        .map(lab -> new AssignedLabs.Pending(new Task.OfLab(lab), false))
                        .toList());
    }

    @Test
    void theCourseIsFinishedWhenEveryUnitIsSolvedOrSubmitted() {
        CourseProgress finished = course(List.of(3), SOLVED, UNAIDED, SUBMITTED);

        assertThat(finished.isFinished()).isTrue();
        assertThat(finished.next()).isEmpty();
        assertThat(course(List.of(3), SOLVED, FAILED, SUBMITTED).isFinished()).isFalse();
        assertThat(course(List.of()).isFinished()).isFalse();
    }

    @Test
    void theBestAttemptAtTheUnitsOwnIncidentCounts() {
        assertThat(incident(IncidentStatus.UNSOLVED, IncidentStatus.UNAIDED, IncidentStatus.AIDED))
                .isEqualTo(UNAIDED);
        assertThat(incident(IncidentStatus.UNSOLVED, IncidentStatus.REPEATED)).isEqualTo(SOLVED);
        assertThat(incident(IncidentStatus.AWAITING_RELEASE)).isEqualTo(SUBMITTED);
        assertThat(incident(IncidentStatus.UNSOLVED)).isEqualTo(FAILED);
        assertThat(incident()).isEqualTo(NOT_STARTED);
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, false, true",
        "false, false, true, false",
        "false, true, false, false",
        "true, true, true, true",
        "true, false, false, false"
    })
    void anOpenAttemptIsContinuedUnlessItIsWithheldOrTheAssignmentComesFirst(
            boolean ofAssignment, boolean assigned, boolean withheld, boolean continued) {
        Lab lab = LIBRARY.lab("no-san");
        var attempt = new AttemptRow(
                new AttemptId(7),
                new PersonId(2),
                new Task.OfLab(lab.id()),
                lab.title(),
                Instant.EPOCH,
                Instant.EPOCH,
                false,
                Optional.empty(),
                Mode.GUIDED,
                Optional.empty(),
                ofAssignment);
        var restrictions = new Restrictions(
                withheld ? Map.of(lab.id(), "Midterm") : Map.of(),
                Set.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());

        Activity activity = new Activities(List.of(attempt), assigned ? Set.of(lab.id()) : Set.of(), restrictions)
                .ofLab(lab, LabProgress.of(lab, List.of(), List.of(), List.of(), Set.of(), Set.of()));

        assertThat(activity.continuePath()).isEqualTo(continued ? "/bench/7" : "/?lab=no-san&mode=guided");
        assertThat(activity.isAvailable()).isEqualTo(assigned || !withheld);
    }

    private static State incident(IncidentStatus... statuses) {
        var series = IncidentSeries.ofUnit("quorum");
        List<IncidentRecord> history = Stream.concat(
                        Stream.of(attempt(IncidentSeries.ofUnit("live-migration"), IncidentStatus.UNAIDED)),
                        Stream.of(statuses).map(status -> attempt(series, status)))
                .toList();
        return new Activities(List.of(), Set.of(), Restrictions.NONE)
                .ofIncident(LIBRARY.incidents().find(series.id()).orElseThrow(), history)
                .state();
    }

    private static IncidentRecord attempt(IncidentSeries series, IncidentStatus status) {
        return new IncidentRecord(new AttemptId(1), series, "Ticket", Instant.EPOCH, false, status, List.of());
    }

    private static Optional<String> next(CourseProgress course) {
        return course.next().map(Activity::title);
    }

    /// Returns a course with one lab in each unit, which is named by its number.
    private static CourseProgress course(List<Integer> recent, State... states) {
        List<UnitProgress> units = new ArrayList<>();
        for (State state : states) {
            String id = String.valueOf(units.size() + 1);
            var unit = new CourseUnit(
                    units.size() + 1, id, id, "", "", Optional.of(id), List.of(), id, List.of(), Optional.empty(), 1);
            var lab = new Activity(
                    Activity.Kind.LAB,
                    new Task.OfLab(id),
                    id,
                    20,
                    state,
                    Optional.empty(),
                    "/",
                    false,
                    false,
                    OptionalInt.empty());
            units.add(new UnitProgress(unit, List.of(lab), List.of()));
        }
        return new CourseProgress(
                "Course",
                units,
                recent.stream().<Task>map(id -> new Task.OfLab(id.toString())).toList(),
                List.of());
    }
}
