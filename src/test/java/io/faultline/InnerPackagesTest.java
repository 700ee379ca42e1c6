package io.faultline;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Inside of a large package, too, arrows go down: what stands in it uses its sub-packages, and none of them leads back
/// to it or to itself.
@Tag("long")
@Tag("essential")
class InnerPackagesTest {

    /// Each line lists the sub-packages from the lowest layer up; "." is the package itself. The references that
    /// still point up are listed in `upward-references.txt`, which may only shrink.
    @ParameterizedTest
    @CsvSource({
        "fabric, . network migration host vm cluster storage task replica state command event",
        "simulation, support pool migration storage cluster vm role host file task replica resource .",
        "workbench, load model library replay store live .",
        "planning.environment, . migration",
        "lab, expression view health course incident . reader",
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
        for (JavaClass type : new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(top)) {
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

    @ParameterizedTest
    @ValueSource(strings = {"io.faultline.ui.lab", "io.faultline.course", "io.faultline.account"})
    void arrowsGoDown(String top) {
        var classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(top);
        slices().matching(top + ".(*)..").should().beFreeOfCycles().check(classes);
        noClasses()
                .that()
                .resideInAPackage(top + ".*..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(top)
                .check(classes);
    }
}
