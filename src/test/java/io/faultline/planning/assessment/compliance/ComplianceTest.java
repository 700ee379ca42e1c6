package io.faultline.planning.assessment.compliance;

import static io.faultline.planning.result.compliance.ComplianceState.COMPLIES;
import static io.faultline.planning.result.compliance.ComplianceState.VIOLATES;
import static io.faultline.planning.result.compliance.ComplianceState.WAIVED;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.OrganizationPolicyReader;
import io.faultline.advisor.format.PolicyText;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.planning.assessment.current.OverviewBuilder;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.search.Assessor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The compliance of an environment as it is.
@NullMarked
class ComplianceTest {

    private static final Assessor RULES = new Assessor(Advisor.shipped());
    private static final String SAN = "hosts: 4, oneCluster: yes, sharedStorage: yes";
    private static final String POOL =
            "oneCluster: yes, sharedStorage: no, localDrives: yes, capacityDrives: 4, capacityDriveSize: 4TiB";
    private static final String SIZES = "hostMemory: 108GB, vmCount: 40, largestVm: 10GB";
    private static final String STRETCH = SAN + ", secondSite: yes, stretched: yes, secondSiteHosts: 4";

    private static PolicyCompliance check(Assessor rules, String policy, String have, String more) {
        String values = have.replace("STRETCH", STRETCH)
                .replace("SAN", SAN)
                .replace("POOL", POOL)
                .replace("SIZES", SIZES);
        Scenario scenario = Scenario.of(
                        "test",
                        "format: faultline/scenario/1\npolicy: {%s}\nhave: {%s}\n%s".formatted(policy, values, more))
                .withAssessmentDate(LocalDate.of(2027, 1, 12));
        return OverviewBuilder.of(scenario, rules)
                .build(Optional.empty(), List.of())
                .compliance();
    }

    private static ComplianceRow row(String key, String policy, String have, String more) {
        return check(RULES, policy, have, more).find(key).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        spareHosts | spareHosts: 2 | SAN, SIZES, vmMemory: 160GB, witness: yes | COMPLIES | N+2
        spareHosts | spareHosts: 2 | SAN, SIZES, vmMemory: 201GB, witness: yes | VIOLATES | N+1
        spareHosts | spareHosts: 2 | SAN, SIZES, vmMemory: 301GB, witness: yes | VIOLATES | No spare host
        spareHosts | spareHosts: 2 | SAN, SIZES, vmMemory: 160GB, witness: no  | VIOLATES | N+1
        spareHosts | spareHosts: 2 | SAN, SIZES, vmMemory: 160GB               | UNKNOWN  | witness
        spareHosts | spareHosts: 1 | SAN, vmMemory: 160GB                      | UNKNOWN  | Memory
        spareHosts | spareHosts: 1 | hosts: 4, SIZES, vmMemory: 160GB          | UNKNOWN  | Clustering
        spareHosts | spareHosts: 1 | hosts: 4, oneCluster: no, SIZES, vmMemory: 160GB | VIOLATES | No spare host
        memoryHeadroom | headroomPercent: 20 | SAN, SIZES, vmMemory: 240GB | COMPLIES | 20%
        memoryHeadroom | headroomPercent: 20 | SAN, SIZES, vmMemory: 241GB | VIOLATES | 19%
        memoryHeadroom | headroomPercent: 20 | SAN, SIZES                  | UNKNOWN  | memory
        cpuHeadroom | headroomPercent: 20 | SAN, hostCores: 20, peakCpuCores: 48 | COMPLIES | 20%
        cpuHeadroom | headroomPercent: 20 | SAN, hostCores: 20, peakCpuCores: 49 | VIOLATES | 18%
        cpuHeadroom | headroomPercent: 20 | SAN, hostCores: 20                   | UNKNOWN  | busy
        storageHeadroom | headroomPercent: 20 | hosts: 4, POOL, resiliency: threeWayMirror, vmStorage: 2TiB  | COMPLIES | free
        storageHeadroom | headroomPercent: 20 | hosts: 4, POOL, resiliency: threeWayMirror, vmStorage: 15TiB | VIOLATES | free
        storageHeadroom | headroomPercent: 20 | SAN, vmStorage: 2TiB             | UNKNOWN  | volumes
        vcpusPerCore | vcpusPerCore: 2 | SAN, hostCores: 20, vcpus: 120 | COMPLIES | 2
        vcpusPerCore | vcpusPerCore: 2 | SAN, hostCores: 20, vcpus: 121 | VIOLATES | 2.02
        vcpusPerCore | vcpusPerCore: 2 | SAN, vcpus: 121                | UNKNOWN  | Cores
        siteCapacity | vcpusPerCore: 2 | STRETCH, hostCores: 20, vcpus: 160 | COMPLIES | 2
        siteCapacity | vcpusPerCore: 2 | STRETCH, hostCores: 20, vcpus: 161 | VIOLATES | 2.02
        siteCapacity | vcpusPerCore: 2 | SAN, secondSite: no, hostCores: 20, vcpus: 161 | NOT_APPLICABLE | ''
        oldestWindows | oldestWindows: 2022 | SAN, windows: 2022 | COMPLIES | 2022
        oldestWindows | oldestWindows: 2022 | SAN, windows: 2019 | VIOLATES | 2019
        oldestWindows | oldestWindows: 2022 | SAN                | UNKNOWN  | Windows
        requireSupportedWindows | requireSupportedWindows: yes | SAN, windows: 2016   | COMPLIES | 2027-01-12
        requireSupportedWindows | requireSupportedWindows: yes | SAN, windows: 2012R2 | VIOLATES | 2023-10-10
        allowCloudServices | allowCloudServices: no, witnessTypes: [fileShare] | SAN, witnessKind: disk  | COMPLIES | None
        allowCloudServices | allowCloudServices: no | SAN, witnessKind: cloud | VIOLATES | Cloud witness
        allowCloudServices | allowCloudServices: no | SAN                     | UNKNOWN  | Witness
        witnessTypes | witnessTypes: [fileShare] | SAN, witnessKind: fileShare | COMPLIES | File share
        witnessTypes | witnessTypes: [fileShare] | SAN, witnessKind: disk      | VIOLATES | Disk
        witnessTypes | witnessTypes: [fileShare] | SAN, witness: no | NOT_APPLICABLE | No witness
        witnessTypes | witnessTypes: [fileShare] | SAN, witness: yes           | UNKNOWN  | Witness type
        witnessTypes | witnessTypes: [fileShare] | SAN                         | UNKNOWN  | Witness
        witnessTypes | witnessTypes: [fileShare] | hosts: 2, oneCluster: no    | NOT_APPLICABLE | ''
        resiliencyTypes | resiliencyTypes: [threeWayMirror] | hosts: 4, POOL, resiliency: threeWayMirror | COMPLIES | Three-way
        resiliencyTypes | resiliencyTypes: [threeWayMirror] | hosts: 4, POOL, resiliency: dualParity | VIOLATES | Dual parity
        resiliencyTypes | resiliencyTypes: [threeWayMirror] | hosts: 4, POOL | UNKNOWN | resiliency
        resiliencyTypes | resiliencyTypes: [threeWayMirror] | SAN            | NOT_APPLICABLE | ''
        minimumS2dNodes | minimumS2dNodes: 4 | hosts: 4, POOL | COMPLIES | 4
        minimumS2dNodes | minimumS2dNodes: 4 | hosts: 3, POOL | VIOLATES | 3
        minimumS2dNodes | minimumS2dNodes: 4 | hosts: 3       | UNKNOWN  | storage
        maximumRoundTrip | maximumRoundTrip: 2ms | STRETCH, roundTrip: 2ms   | COMPLIES | 2 ms
        maximumRoundTrip | maximumRoundTrip: 2ms | STRETCH, roundTrip: 2.1ms | VIOLATES | 2.1 ms
        maximumRoundTrip | maximumRoundTrip: 2ms | STRETCH                   | UNKNOWN  | Round-trip
        maximumRoundTrip | maximumRoundTrip: 2ms | SAN, roundTrip: 9ms       | NOT_APPLICABLE | ''
        forbiddenArchitectures | forbiddenArchitectures: [s2dCluster]     | SAN            | COMPLIES | shared storage
        forbiddenArchitectures | forbiddenArchitectures: [s2dCluster]     | hosts: 4, POOL | VIOLATES | S2D
        forbiddenArchitectures | forbiddenArchitectures: [stretchCluster] | STRETCH        | VIOLATES | Stretch
        forbiddenArchitectures | forbiddenArchitectures: [storageReplica] | SAN            | UNKNOWN  | Replication
        forbiddenArchitectures | forbiddenArchitectures: [storageReplica] | SAN, secondSite: no | COMPLIES | shared storage
        unplannedHostFailure | needs: {unplannedHostFailure: {rto: 10m}} | SAN, SIZES, vmMemory: 160GB | COMPLIES | RPO 0
        unplannedHostFailure | needs: {unplannedHostFailure: {rto: 4m}}  | SAN, SIZES, vmMemory: 160GB | VIOLATES | RTO
        unplannedHostFailure | needs: {unplannedHostFailure: yes} | SAN, SIZES, vmMemory: 301GB | VIOLATES | Not met
        unplannedHostFailure | needs: {unplannedHostFailure: yes} | hosts: 4, oneCluster: yes, SIZES, vmMemory: 160GB | UNKNOWN | storage
        unplannedHostFailure | needs: {unplannedHostFailure: yes} | hosts: 1                    | VIOLATES | Not covered
        unplannedHostFailure | needs: {unplannedHostFailure: yes} | hosts: 4                    | UNKNOWN  | Clustering
        unplannedHostFailure | needs: {unplannedHostFailure: yes}, spareHosts: 2, headroomPercent: 50 | SAN, SIZES, vmMemory: 240GB | COMPLIES | RTO
        plannedHostMaintenance | needs: {plannedHostMaintenance: yes} | SAN, SIZES, vmMemory: 160GB, processors: [Gold 6338] | COMPLIES | RTO 0
        plannedHostMaintenance | needs: {plannedHostMaintenance: yes} | hosts: 1 | VIOLATES | Not met
        siteDisaster | needs: {siteDisaster: {rpo: 15m}}          | SAN, secondSite: no | VIOLATES | Not covered
        siteDisaster | needs: {siteDisaster: {rpo: 15m}}          | SAN                 | UNKNOWN  | Replication
        siteDisaster | needs: {siteDisaster: {rpo: 1d, rto: 14d}} | SAN, secondSite: no | UNKNOWN  | backups
        """)
    void eachLimitHasItsResultWhicheverRequirementsAreSelected(
            String key, String policy, String have, ComplianceState state, String actual) {
        ComplianceRow row = row(key, policy, have, "needs: {}");

        assertThat(row.state()).as(row.toString()).isEqualTo(state);
        assertThat(row.actual()).as(row.toString()).containsIgnoringCase(actual);
        assertThat(row(key, policy, have, "needs: {plannedHostMaintenance: yes, siteDisaster: {rpo: 1s}}"))
                .isEqualTo(row);
    }

    @Test
    void everyKeyOfAPolicyHasARow() throws IOException {
        String example = Files.readString(Path.of("src/docs/policies.md")).split("```(yaml)?", -1)[1];
        var values = PolicyText.values(
                OrganizationPolicyReader.read("p.yaml", example).policy());

        assertThat(OrganizationPolicyReader.KEYS.stream()
                        .filter(key -> check(RULES, key + ": " + values.get(key), "SAN", "needs: {}")
                                .rows()
                                .isEmpty()))
                .as("These limit nothing")
                .containsExactly("name", "preferredArchitectures");
        assertThat(Stream.of(PolicyLimit.values()).flatMap(limit -> limit.rules().stream()))
                .isSubsetOf(RuleLibrary.shipped().ids());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        { rule: DPO-005, expires: 2027-01-12 } | WAIVED
        { rule: DPO-005, expires: 2027-01-11 } | VIOLATES
        { rule: DPO-005, cluster: PROD }       | VIOLATES
        DPO-006                                | VIOLATES
        """)
    void onlyAnExceptionInForceWaivesALimit(String exception, ComplianceState state) {
        assertThat(row(
                                "oldestWindows",
                                "oldestWindows: 2022",
                                "SAN, windows: 2019",
                                "needs: {}\noff: [" + exception + "]")
                        .state())
                .isEqualTo(state);
    }

    @Test
    void aWaivedLimitLeavesTheOthersAsTheyAre() {
        String policy = "spareHosts: 2, headroomPercent: 20";
        String have = "SAN, SIZES, vmMemory: 250GB, witness: yes";
        List<String> rules = row("spareHosts", policy, have, "needs: {}").exceptionRules();
        PolicyCompliance accepted = check(RULES, policy, have, "needs: {}\noff: " + rules);

        assertThat(accepted.find("spareHosts").orElseThrow().state()).isEqualTo(WAIVED);
        assertThat(accepted.find("memoryHeadroom").orElseThrow().state()).isEqualTo(VIOLATES);
    }

    @Test
    @Tag("long")
    void theRulesDecideAndACustomPolicyRuleGetsARow(@TempDir Path folder) throws IOException {
        Path site = Files.createDirectory(folder.resolve("site"));
        for (String extension : List.of(".drl", ".md", ".suite.yaml")) {
            Files.writeString(
                    site.resolve("nodes" + extension),
                    Files.readString(Path.of("rules/checks/policy-s2d-nodes" + extension))
                            .replace("servers() < $policy", "servers() <= $policy"));
            Files.copy(
                    Path.of("src/docs/examples/policy-rules/site/vm-density" + extension),
                    site.resolve("density" + extension));
        }
        var stricter = new Assessor(Advisor.of(RuleLibrary.in(folder)));

        assertThat(check(RULES, "minimumS2dNodes: 4", "hosts: 4, POOL, vmCount: 150", "needs: {}")
                        .rows())
                .map(ComplianceRow::state)
                .containsExactly(COMPLIES);
        assertThat(check(stricter, "minimumS2dNodes: 4", "hosts: 4, POOL, vmCount: 150", "needs: {}")
                        .rows())
                .map(row -> row.key() + " " + row.state())
                .containsExactly("minimumS2dNodes VIOLATES", "ORG-001 COMPLIES");
        assertThat(check(stricter, "", "hosts: 4, POOL, vmCount: 151", "needs: {}")
                        .rows())
                .map(row -> row.key() + " " + row.state())
                .containsExactly("ORG-001 VIOLATES");
    }
}
