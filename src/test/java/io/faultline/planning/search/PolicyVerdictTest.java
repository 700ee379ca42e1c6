package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static io.faultline.planning.search.Assessments.changes;
import static io.faultline.planning.search.SoundScenario.HOST_FAILURE;
import static io.faultline.planning.search.SoundScenario.POOL;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.fabric.Witness;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.TestReports;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyVerdictTest {

    private static DesignResult recommend(String needs, String have, String... lines) {
        return ASSESSOR.assess(SoundScenario.of(needs, have, lines)).recommended();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        spareHosts: 2                  | vmMemory: 1005GB       | vmMemory: 1009GB   | Upgrade each host to 768 GB of memory
        spareHosts: 2                  | vcpus: 256             | vcpus: 257         | Add 1 host of 512 GB (5 in total)
        spareHosts: 2                  | hosts: 3               | hosts: 2           | Add 1 host of 512 GB (3 in total)
        spareHosts: 2                  | hosts: 5, witness: no  | witness: no        | Configure a file share witness
        spareHosts: 2                  | POOL                   | POOL, witness: no  | Configure a file share witness
        spareHosts: 2                  | POOL                   | POOL, hosts: 3     | Add 1 host of 512 GB (4 in total)
        headroomPercent: 25            | vmMemory: 1134GB       | vmMemory: 1135GB   | Upgrade each host to 768 GB of memory
        headroomPercent: 25            | peakCpuCores: 72       | peakCpuCores: 73   | Add 1 host of 512 GB (5 in total)
        headroomPercent: 25            | POOL, vmStorage: 19.9TB | POOL, vmStorage: 20.1TB | Equip each host with 7 capacity drives of 4.4 TB
        vcpusPerCore: 2.5              | vcpus: 240             | vcpus: 241         | Add 1 host of 512 GB (5 in total)
        allowCloudServices: no         | witnessKind: disk      | witnessKind: cloud | Configure a file share witness
        witnessTypes: [disk]           | witnessKind: disk      | witnessKind: cloud | Configure a disk witness
        oldestWindows: 2022            | windows: 2022          | windows: 2019      | Upgrade the hosts to Windows Server 2025
        requireSupportedWindows: yes   | windows: 2016          | windows: 2012R2    | Upgrade the hosts to Windows Server 2025
        resiliencyTypes: [dualParity]  | POOL, resiliency: dualParity | POOL         | Create the volumes as dual parity
        """)
    void aPolicyChangesOnlyADesignThatViolatesIt(String policy, String compliant, String violating, String change) {
        String needs = HOST_FAILURE + (violating.contains("POOL") ? ", noExternalSan: yes" : "");
        String line = "policy: { " + policy + " }";
        DesignResult changed = recommend(needs, violating.replace("POOL", POOL), line);

        assertThat(recommend(needs, compliant.replace("POOL", POOL), line).state())
                .isEqualTo(VerdictState.MET);
        assertThat(recommend(needs, violating.replace("POOL", POOL)).state()).isEqualTo(VerdictState.MET);
        assertThat(changed.state()).isEqualTo(VerdictState.MET_IF);
        assertThat(changes(changed)).singleElement().asString().startsWith(change);
    }

    @Test
    void withoutCloudServicesNoDesignUsesAzure() {
        String needs = HOST_FAILURE + ", siteDisaster: { rpo: 15m, rto: 2h }";
        String have =
                "hosts: 2, witness: no, witnessKind: unknown, azure: yes, toAzure: 1Gbit/s, secondSite: no, secondSiteHosts: unknown, betweenSites: unknown";

        assertThat(recommend(needs, have).technologies()).contains(Technology.AZURE_SITE_RECOVERY);
        assertThat(changes(recommend(needs, have)))
                .containsExactly(
                        "Configure a cloud witness (needs an Azure storage account and internet access from every node). With a SAN, a disk witness is equally suitable");
        assertThat(ASSESSOR.assess(SoundScenario.of(needs, have, "policy: { allowCloudServices: no }"))
                        .allDesigns())
                .allSatisfy(design -> {
                    assertThat(design.technologies()).doesNotContain(Technology.AZURE_SITE_RECOVERY);
                    assertThat(design.design().witness()).contains(Witness.Kind.FILE_SHARE);
                });
    }

    @Test
    void spareMemoryForOneHostIsNoEvidenceForTwo() {
        String have = "vmMemory: unknown, spareMemoryForOneHost: yes";

        assertThat(recommend(HOST_FAILURE, have).state()).isEqualTo(VerdictState.MET);
        assertThat(recommend(HOST_FAILURE, have, "policy: { spareHosts: 2 }").state())
                .isEqualTo(VerdictState.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"2026-12-01, MET, is disabled until 2026-12-01", "2026-11-30, MET_IF, expired on 2026-11-30"})
    void anExceptionHoldsThroughItsLastDayAndStandsOnPageOne(String expires, VerdictState state, String text) {
        Scenario scenario = SoundScenario.of(
                HOST_FAILURE,
                "vcpus: 500",
                "policy: { spareHosts: 1 }",
                "off: [{ rule: DCU-001, reason: Idle test VMs, expires: " + expires + " }]");
        Assessment assessment = ASSESSOR.assess(scenario);
        var report = TestReports.write(
                scenario, assessment.designs(), 0, Optional.empty(), List.of(), Optional.empty(), DecisionNotes.NONE);

        assertThat(assessment.recommended().state()).isEqualTo(state);
        assertThat(report.summary().toString())
                .contains(text, "Idle test VMs", "Assessment date: 2026-12-01", "N+1", "Not checked: ", "CPU load");
    }
}
