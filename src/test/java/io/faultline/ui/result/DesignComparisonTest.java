package io.faultline.ui.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.state.FabricState;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.SolutionPlayer;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class DesignComparisonTest {

    private static final String HOST = "build-for-host-failure";
    private static final String SITE = "build-for-site-failure";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            build-for-host-failure | golden                              |
            build-for-host-failure | wrong-no-witness                    | Quorum witness
            build-for-host-failure | wrong-one-uplink                    | VM networking
            build-for-host-failure | wrong-default-resiliency-period     | Wait for an isolated node
            build-for-host-failure | wrong-local-disks                   | VM storage
            build-for-host-failure | alt-nested-mirror-and-cloud-witness | Quorum witness, VM storage
            build-for-host-failure | alt-other-names-on-one-host         | Wait for an isolated node, VM placement
            build-for-site-failure | golden                              |
            build-for-site-failure | wrong-interval-too-long             | Replication
            build-for-site-failure | wrong-no-network                    | Replica networking
            """)
    void marksOnlyTheAspectsThatDiffer(String lab, String solution, @Nullable String expected) {
        List<String> different = compare(lab, state(lab, solution)).stream()
                .filter(DesignComparison::differs)
                .map(DesignComparison::aspect)
                .toList();

        assertThat(String.join(", ", different)).isEqualTo(expected == null ? "" : expected);
    }

    @Test
    void anEmptySubmissionIsComparedWithTheWholeReference() {
        List<DesignComparison> rows = compare(HOST, Rehearsal.of(play(HOST)).state());

        assertThat(rows).allMatch(row -> row.submitted().isEmpty());
        assertThat(rows.stream().flatMap(row -> row.reference().stream()))
                .containsExactly(
                        "2 nodes: HV01, HV02",
                        "File share witness \\\\ROUTER\\Witness",
                        "0 s",
                        "2 VMs: Storage Spaces Direct, two-way mirror",
                        "2 VMs: external switch on a team of 2 adapters",
                        "1 VM: on HV01, highly available",
                        "1 VM: on HV02, highly available");
    }

    @Test
    void givenVmsAreNamedAndAspectsThatNeitherDesignHasAreLeftOut() {
        List<DesignComparison> rows = compare(SITE, Rehearsal.of(play(SITE)).state());

        assertThat(rows).extracting(DesignComparison::aspect).doesNotContain("Failover cluster", "Quorum witness");
        assertThat(rows.stream().flatMap(row -> row.reference().stream()))
                .anyMatch(line -> line.matches("[A-Z]+01: to HV11 \\(Turin\\) every 30 s, Kerberos \\(HTTP\\)"));
    }

    @Test
    void theLastUnitShowsWhichVmNeedsProcessorCompatibility() {
        String lab = "design-for-two-sites";

        assertThat(compare(lab, Rehearsal.of(play(lab)).state()))
                .contains(new DesignComparison(
                        "Processor compatibility", List.of("ORDERS: enabled"), List.of("ORDERS, PORTAL: enabled")));
    }

    @Test
    void everyShippedBuildLabHasAReferenceThatDiffersFromItsStart() {
        List<Lab> labs = LabLibrary.shipped().offered().stream()
                .map(LabLibrary.shipped()::lab)
                .filter(Lab::hasAcceptanceTests)
                .toList();

        assertThat(labs).isNotEmpty().allSatisfy(lab -> {
            var rows = compare(lab.id(), Rehearsal.of(play(lab.id())).state());

            assertThat(rows).anyMatch(DesignComparison::differs);
        });
    }

    private static List<DesignComparison> compare(String lab, FabricState submitted) {
        return DesignComparison.of(submitted, state(lab, "golden"));
    }

    private static FabricState state(String lab, String solution) {
        return SolutionPlayer.finalState(LabLibrary.shipped().folder(lab), play(lab), solution);
    }

    private static Play play(String lab) {
        return Play.of(LabLibrary.shipped().lab(lab), 1, Mode.CHALLENGE);
    }
}
