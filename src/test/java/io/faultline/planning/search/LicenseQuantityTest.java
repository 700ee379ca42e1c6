package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.planning.result.bill.BillLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
@Tag("long")
class LicenseQuantityTest {

    private static BillLine licenses(Assessor assessor, String target) {
        Scenario scenario = Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: yes }
                have: { vmCount: 6, vcpus: 12, vmMemory: 48GB, vmStorage: 1TB, sharedStorage: yes }
                target: { hosts: 2, datacenterEdition: no, %s }
                """.formatted(target));
        return assessor.assess(scenario).recommended().bill().lines().stream()
                .filter(line -> line.kind().isLicense())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void standardLicensesFollowTheLimitOfTheRuleFolder(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("limits.yaml"),
                "format: faultline/limits/1\nlimits:\n  standardEditionVms: { value: 1, chosen: Our contract. }\n");
        BillLine custom = licenses(new Assessor(Advisor.of(RuleLibrary.in(folder))), "hostCores: 16");

        assertThat(licenses(Assessments.ASSESSOR, "hostCores: 16").quantity()).isEqualTo(2 * 8 * 3);
        assertThat(custom.quantity()).isEqualTo(2 * 8 * 6);
        assertThat(custom.specification()).contains("× 6 for up to 6 VMs");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 5, STANDARD_LICENSE",
        "1, 6, DATACENTER_LICENSE",
        "3, 15, STANDARD_LICENSE",
        "3, 16, DATACENTER_LICENSE"
    })
    void theEditionFollowsTheLimitOfTheRuleFolder(int limit, int vms, String edition, @TempDir Path folder)
            throws IOException {
        Files.writeString(
                folder.resolve("limits.yaml"),
                "format: faultline/limits/1\nlimits:\n  standardEditionVms: { value: " + limit + ", chosen: Ours. }\n");
        var scenario = ArchitectureChoiceTest.scenario(
                "unplannedHostFailure: yes",
                "vcpus: 16, vmMemory: 48GB, vmStorage: 1TB, sharedStorage: yes, vmCount: " + vms,
                "target: { hosts: 2 }");

        assertThat(new Assessor(Advisor.of(RuleLibrary.in(folder)))
                        .assess(scenario)
                        .recommended()
                        .bill()
                        .lines())
                .filteredOn(line -> line.kind().isLicense())
                .extracting(line -> line.kind().name())
                .containsExactly(edition);
    }

    @ParameterizedTest
    @CsvSource({
        "processor: Xeon Gold 6430, true",
        "'processor: Xeon Gold 6430, hostCores: 64', false",
        "processor: Sapphire Rapids, false"
    })
    void licensesAreAMinimumForAModelWhoseCoresAreNotStated(String target, boolean minimum) {
        assertThat(licenses(Assessments.ASSESSOR, target).note().contains("This is a minimum"))
                .isEqualTo(minimum);
    }
}
