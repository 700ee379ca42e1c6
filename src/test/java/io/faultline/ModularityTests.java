package io.faultline;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.modulith.core.ApplicationModules;

/// Holds the picture of the house: a room uses only the rooms that its `package-info` names, there are no circles,
/// and nobody reaches into a room's inner packages.
@Tag("long")
@Tag("essential")
class ModularityTests {

    @Test
    void everyRoomUsesOnlyWhatItsDoorNames() {
        var classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("io.faultline");
        assertThat(ModuleBoundaries.violations(classes)).isEmpty();
        slices().matching("io.faultline.(*)..").should().beFreeOfCycles().check(classes);
        slices().matching("io.faultline.planning.(*)..")
                .should()
                .beFreeOfCycles()
                .check(classes);

        if (Sweep.EXHAUSTIVE) {
            System.setProperty("spring.modulith.detection-strategy", PlanningBoundaries.class.getName());
            ApplicationModules.of(Application.class).verify();
        }
    }

    /// Below the door of the console, which names what all of them speak of.
    @Test
    void thePackagesOfTheConsoleGoInNoCircles() {
        slices().matching("io.faultline.console.(**)")
                .should()
                .beFreeOfCycles()
                .check(new ClassFileImporter().importPackages("io.faultline.console"));
    }

    @ParameterizedTest
    @CsvSource({
        "quorum, fabric, true",
        "quorum, fabric.event, true",
        "quorum, pool, false",
        "kernel, fabric, false",
        "oidc, course.access, true",
        "oidc, course, false",
        "oidc, course.exams, false",
        "ui.lab, workbench.model, true",
        "ui.lab, workbench.store, false",
        "workbench.live, workbench.store, true",
        "privacy, planning.workshop, true",
        "course, planning.workshop, false",
        "lab, planning.search, false",
        "rehearsal, planning.result, false",
        "planning.search, planning.assessment.check, true",
        "planning.assessment.check, planning.search, false",
        "planning.search, planning.inventory, false",
        "planning.design, planning.result, false",
        "planning.result, planning.assessment.check, false",
        "planning.environment, planning.simulation, false",
        "planning.report, planning.search, false",
        "planning.workshop, planning.search.remedy, false",
        "ui.inventory, planning.inventory.reader.merge, false",
        "planning.assessment.current, planning.environment, true",
        "planning.assessment.figures, planning.environment, false",
        "planning.simulation.sweep, planning.environment, true",
        "planning.simulation, planning.environment, false",
        "planning.simulation, rehearsal, true",
        "planning.simulation.sweep, rehearsal, false"
    })
    void aPackageIsAllowedOnlyIfItIsDeclaredAndExposed(String from, String to, boolean allowed) {
        assertThat(ModuleBoundaries.allows("io.faultline." + from, "io.faultline." + to))
                .isEqualTo(allowed);
    }
}
