package io.faultline.rehearsal.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.reader.LabLibrary;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ShippedCourseTest {
    private final LabLibrary library = LabLibrary.shipped();

    @Test
    void everyIncidentNeedsOnlyCommandsThatTheCourseHasRun() {
        CourseLint.Report report = CourseLint.check(library);

        assertThat(report.findings()).isEmpty();
        assertThat(report.warnings()).isEmpty();
        assertThat(report.firstRun()).containsKey("Get-WinEvent");
    }

    @Test
    void everyUnitBetweenTheTourAndTheLastHasAnIncident() {
        List<CourseUnit> units = library.course().units();

        assertThat(units.subList(1, units.size() - 1))
                .isNotEmpty()
                .allSatisfy(unit -> assertThat(unit.incidentId().flatMap(library.incidents()::find))
                        .as(unit.id())
                        .isPresent());
    }
}
