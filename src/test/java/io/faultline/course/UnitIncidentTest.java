package io.faultline.course;

import static io.faultline.course.IncidentClass.UNIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.incidents.IncidentStatus;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.workbench.model.AttemptId;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The incident of a unit is practiced, assigned and regraded like any other series.
@NullMarked
@Tag("database")
class UnitIncidentTest extends IncidentClassFixture {
    UnitIncidentTest(@TempDir Path folder) {
        super(new IncidentClass(folder, "down-a, unreachable-a"));
    }

    @Test
    void theNextTryHasTheOtherCauseAndBothCountAsProgress() {
        AttemptId first = school.incidents().start(UNIT);
        assertThat(school.incidents().start(UNIT)).isEqualTo(first);
        assertThat(school.solve(first)).isEqualTo(IncidentStatus.UNAIDED);
        AttemptId second = school.incidents().start(UNIT);
        school.solve(second);

        assertThat(List.of(first, second))
                .flatExtracting(id -> school.draw(id).causeIds())
                .containsExactlyInAnyOrder("down-a", "unreachable-a");
        assertThat(school.incidents().progress().solved()).isEqualTo(2);
        assertThat(school.incidents().progress().history())
                .extracting(one -> one.series().id())
                .containsExactly(UNIT, UNIT);
    }

    @Test
    void attemptsAndAssignmentsKeepTheirCausesAfterTheUnitLostThem() {
        Assignment assignment = school.assign(UNIT, Mode.CHALLENGE);
        room.accounts.actAs(zoe);
        AttemptId begun = school.start(assignment);
        IncidentDraw.Key draw = school.draw(begun);

        school.restartWithUnitCauses("");

        assertThat(school.draw(begun)).isEqualTo(draw);
        assertThat(school.solve(begun)).isEqualTo(IncidentStatus.UNAIDED);
        assertThat(school.draw(school.start(assignment)).causeIds())
                .containsAnyOf("down-a", "unreachable-a")
                .isNotEqualTo(draw.causeIds());
        room.atTheDesk();
        assertThat(school.room()
                        .get(ClassResults.class)
                        .ofAssignment(assignment.id())
                        .causes())
                .extracting(one -> one.cause().id())
                .isEqualTo(draw.causeIds());
    }
}
