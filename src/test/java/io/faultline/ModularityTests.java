package io.faultline;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.modulith.core.ApplicationModules;

/// Holds the picture of the house: a room uses only the rooms that its `package-info` names, there are no circles,
/// and nobody reaches into a room's inner packages.
@Tag("long")
@Tag("essential")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ModularityTests {

    /// Not static, so that its memory is freed for later tests.
    private final JavaClasses program = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.faultline");

    @Test
    void everyRoomUsesOnlyWhatItsDoorNames() {
        assertThat(ModuleBoundaries.violations(program)).isEmpty();
        assertFreeOfCycles("io.faultline.(*)..", program);
        assertFreeOfCycles("io.faultline.planning.(*)..", program);

        if (Sweep.EXHAUSTIVE) {
            System.setProperty("spring.modulith.detection-strategy", PlanningBoundaries.class.getName());
            ApplicationModules.of(Application.class).verify();
        }
    }

    /// Below the door of the console, which names what all of them speak of.
    @Test
    void thePackagesOfTheConsoleGoInNoCircles() {
        assertFreeOfCycles("io.faultline.console.(**)", new ClassFileImporter().importPackages("io.faultline.console"));
    }

    /// `upward-references.txt` lists the references that close these cycles.
    @Test
    void aCycleIsReported() {
        assertThatThrownBy(() -> assertFreeOfCycles("io.faultline.fabric.(*)..", classesIn("io.faultline.fabric")))
                .hasMessageContaining("Cycle detected");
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

    /// Each line lists the sub-packages from the lowest layer up; "." is the package itself. The references that
    /// still point up are listed in `upward-references.txt`, which may only shrink.
    @ParameterizedTest
    @CsvSource({
        "fabric, . network migration host vm cluster storage task replica state command event",
        "simulation, support pool migration storage cluster vm role host file task replica resource .",
        "workbench, load model library replay store live .",
        "planning.environment, . migration",
        "lab, command expression view health course incident . reader",
        "advisor, . format library lint",
        "planning.assessment, check purchase figures architecture current",
        "planning.search, remedy sizing .",
        "planning.result, verdict bill hardware failure current . diagram",
        "planning.simulation, . sweep",
        "planning.runbook, rehearse .",
        "ui.fabric, view . pool text",
        "planning.workshop, . analysis link",
        "ui.advisor, element text form simulation answer . record",
        "ui.shell, . signin progress start"
    })
    void noNewReferencePointsToAHigherLayer(String subject, String order) throws IOException {
        String top = "io.faultline." + subject;
        List<String> layers = Stream.of(order.split(" ", -1))
                .map(layer -> layer.equals(".") ? top : top + "." + layer)
                .toList();
        Set<String> upward = new TreeSet<>();
        for (JavaClass type : classesIn(top)) {
            int layer = layers.indexOf(type.getPackageName());
            type.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(target -> layer >= 0 && layers.indexOf(target.getPackageName()) > layer)
                    .forEach(target -> upward.add(fileOf(type) + " > " + fileOf(target)));
        }

        assertThat(upward)
                .containsExactlyInAnyOrderElementsOf(
                        Files.readAllLines(Path.of("src/test/resources/upward-references.txt")).stream()
                                .filter(line -> line.startsWith(subject + "."))
                                .toList());
    }

    private static String fileOf(JavaClass type) {
        return type.getName().replaceAll("^io\\.faultline\\.|\\$.*", "");
    }

    /// A package uses its sub-packages, and none of them leads back to it or to itself.
    @ParameterizedTest
    @ValueSource(strings = {"io.faultline.ui.lab", "io.faultline.course", "io.faultline.account"})
    void arrowsGoDown(String top) {
        var classes = classesIn(top);
        assertFreeOfCycles(top + ".(*)..", classes);
        noClasses()
                .that()
                .resideInAPackage(top + ".*..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(top)
                .check(classes);
    }

    @Test
    void panesBesideEachOtherDoNotKnowEachOther() {
        var bench = classesIn("io.faultline.ui.lab");
        slices().assignedFrom(new PackageSlices("io.faultline.ui.lab.(text|map|storage|time|console|inspector).."))
                .should()
                .notDependOnEachOther()
                .check(bench);
    }

    private static void assertFreeOfCycles(String pattern, JavaClasses classes) {
        slices().assignedFrom(new PackageSlices(pattern))
                .should()
                .beFreeOfCycles()
                .check(classes);
    }

    private JavaClasses classesIn(String top) {
        return program.that(JavaClass.Predicates.resideInAPackage(top + ".."));
    }
}
