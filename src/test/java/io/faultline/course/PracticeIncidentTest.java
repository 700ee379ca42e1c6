package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.incidents.IncidentStatus;
import io.faultline.course.incidents.Incidents;
import io.faultline.fabric.state.FabricState;
import io.faultline.lab.Mode;
import io.faultline.workbench.Attempt;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
@Tag("long")
@Tag("database")
class PracticeIncidentTest {

    private static final String INCIDENT = "incidents-unit-live-migration";

    private final FinalExamClass course = new FinalExamClass();
    private final ExamClass school = course.school;
    private final CourseRoom room = course.room;

    @Test
    void anIncidentHasUndoAsPracticeButNotAsGradedWork() {
        Attempt practice = school.start(course.assignPractice(INCIDENT, Mode.CHALLENGE), school.zoe);
        Attempt graded = school.start(
                IncidentClass.assign(room, "incidents-unit-quorum", Mode.CHALLENGE, SeedKind.PER_LEARNER), school.zoe);

        assertThat(school.workbench.hasUndo(practice.id())).isTrue();
        assertThat(school.workbench.hasUndo(graded.id())).isFalse();
    }

    @Test
    void aCauseWhoseSolutionWasShownIsNotSolvedUnaidedAndResultsCountsTheFirstAttempt() {
        Assignment incident = course.assignPractice(INCIDENT, Mode.CHALLENGE);
        for (int cause = 0; cause < 2; cause++) {
            room.bench.handIn(school.start(incident, school.zoe).id());
            school.pass(1);
        }
        Attempt third = school.start(incident, school.zoe);
        course.solve(third, _ -> true);
        room.bench.handIn(third.id());

        assertThat(room.get(Incidents.class).find(third.id()).orElseThrow().status())
                .isEqualTo(IncidentStatus.REPEATED);
        assertThat(course.points(incident)).isEqualByComparingTo("100");
        assertThat(room.get(ClassResults.class).byTechnology(room.theClass().id()))
                .singleElement()
                .satisfies(technology ->
                        assertThat(technology.counts().wrongShare()).isOne());
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false", "4, 0, false", "4, 2, false", "0, 0, true", "2, 0, true"})
    void anIncidentIsDoneExactlyWhenItIsSolved(int hints, int wrongGuesses, boolean outage) {
        Assignment incident = course.assignPractice(INCIDENT, Mode.CHALLENGE);
        Attempt attempt = school.start(incident, school.zoe);
        for (int hint = 1; hint <= hints; hint++) {
            room.bench.hint(attempt.id(), "incident", hint);
        }
        FabricState state = attempt.initialState().orElseThrow();
        state.hosts().stream()
                .limit(wrongGuesses)
                .forEach(host -> school.enter(
                        attempt, "Repair-Fault -PowerLoss " + host.id().name()));
        course.solve(attempt, _ -> true);
        if (outage) {
            state.hosts()
                    .forEach(host -> room.bench.play(
                            attempt.id(),
                            List.of(
                                    "$vms = Get-VM -ComputerName " + host.id().name()
                                            + " | Where-Object State -eq Running",
                                    "$vms | Stop-VM -TurnOff -Force",
                                    "$vms | Start-VM")));
        }
        room.bench.handIn(attempt.id());

        // The ticket exempts the test VMs, and permits a restart of the VM that it is about.
        long protectedVms = state.vms().stream()
                        .filter(vm -> !vm.id().name().startsWith("TEST"))
                        .count()
                - 1;
        assertThat((long) school.grade(incident).standing().penalty())
                .isEqualTo(10L * hints + 20L * wrongGuesses + (outage ? 15 * protectedVms : 0));
        assertThat(room.get(Incidents.class).find(attempt.id()).orElseThrow().status())
                .isEqualTo(
                        outage
                                ? IncidentStatus.REPAIRED_WITH_HARM
                                : hints > 0 ? IncidentStatus.AIDED : IncidentStatus.UNAIDED);
        assertThat(course.points(incident)).isEqualByComparingTo(outage ? "0" : "100");
    }

    @Test
    void anotherCauseIsStillSolvedUnaided() {
        Assignment incident = course.assignPractice(INCIDENT, Mode.CHALLENGE);
        room.bench.handIn(school.start(incident, school.zoe).id());
        school.pass(1);
        Attempt second = school.start(incident, school.zoe);
        course.solve(second, _ -> true);
        room.bench.handIn(second.id());

        assertThat(room.get(Incidents.class).find(second.id()).orElseThrow().status())
                .isEqualTo(IncidentStatus.UNAIDED);
    }
}
