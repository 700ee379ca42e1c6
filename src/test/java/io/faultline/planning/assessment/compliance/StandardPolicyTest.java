package io.faultline.planning.assessment.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.OrganizationPolicyReader;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.planning.workshop.StandardPolicy;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class StandardPolicyTest {

    private static StandardPolicy standard(String text, RuleLibrary library) {
        return new StandardPolicy(
                OrganizationPolicyReader.read("p.yaml", "format: faultline/policy/1\n" + text), library);
    }

    private static Scenario scenario(String text) {
        return Scenario.of("s.yaml", "format: faultline/scenario/1\nneeds: {}\n" + text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            oldestWindows: 2022  | DPO-005 | false
            spareHosts: 2        | DPO-005 | true
            spareHosts: 2        | DPO-001 | false
            headroomPercent: 20  | DME-007 | false
            oldestWindows: 2022  | DME-007 | true
            oldestWindows: 2022  | FC-040  | true
            """)
    void aScenarioCanOnlyWaiveLimitsThatTheFileDoesNotSet(String file, String rule, boolean waived) {
        Scenario governed = standard(file, RuleLibrary.shipped()).applyTo(scenario("off: [" + rule + "]"));
        assertThat(governed.off().contains(rule)).isEqualTo(waived);
    }

    @Test
    void everyLimitOfTheFileIsProtectedByItsOwnRule() {
        var standard = standard("""
                spareHosts: 2
                headroomPercent: 20
                vcpusPerCore: 4
                allowCloudServices: no
                oldestWindows: 2022
                requireSupportedWindows: yes
                witnessTypes: [disk]
                resiliencyTypes: [threeWayMirror]
                forbiddenArchitectures: [campusCluster]
                minimumS2dNodes: 4
                maximumRoundTrip: 2ms
                needs: { plannedHostMaintenance: yes, unplannedHostFailure: yes, siteDisaster: yes }
                """, RuleLibrary.shipped());
        assertThat(Stream.of(PolicyLimit.values())
                        .flatMap(limit -> limit.rules().stream().limit(limit == PolicyLimit.SPARE_HOSTS ? 1 : 9)))
                .allMatch(standard::isEnforcedBy);
    }

    @Test
    void aRuleThatCitesAnInternalDocumentIsPartOfThePolicy() {
        var standard = standard("", RuleLibrary.in(Path.of("src/docs/examples/policy-rules")));
        assertThat(standard.applyTo(scenario("off: [ORG-001, FC-040]")).off()).containsExactly("FC-040");
    }

    @Test
    void anEarlierDateDoesNotReviveAnExpiredException() {
        var standard =
                standard("oldestWindows: 2022\noff: [{ rule: DPO-005, expires: 2026-12-31 }]", RuleLibrary.shipped());
        Scenario governed = standard.applyTo(scenario("assessmentDate: 2026-01-01"));
        assertThat(governed.withDefaultDate(LocalDate.of(2026, 12, 31)).off()).containsExactly("DPO-005");
        assertThat(governed.withDefaultDate(LocalDate.of(2027, 1, 1)).off()).isEmpty();
    }

    @Test
    void aScenarioHasThePolicyOnlyWithAllLimitsAndWithoutOtherExceptionsToThem() {
        var standard =
                standard("spareHosts: 2\noff: [{ rule: DPO-001, cluster: Prod }, FC-040]", RuleLibrary.shipped());
        assertThat(standard.isPartOf(standard.applyTo(scenario("")).forCluster("")))
                .isTrue();
        assertThat(standard.isPartOf(scenario("policy: { spareHosts: 3 }"))).isTrue();
        assertThat(standard.isPartOf(scenario("policy: { spareHosts: 1 }"))).isFalse();
        assertThat(standard.isPartOf(scenario("policy: { spareHosts: 2 }\noff: [DPO-001]")))
                .isFalse();
    }
}
