package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.cli.verdict.VerdictExit;
import io.faultline.planning.result.DesignResult;
import io.faultline.testing.SharedAssessments;
import io.faultline.testing.TestOutcomes;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The statements of a record must not contradict each other.
@NullMarked
class ExampleRecordTest {

    private static final String FOLDER = "src/docs/examples/workshop/";

    @Test
    void theWorkedExampleExplainsItsFigures() {
        String text = Ran.by(
                        "advise",
                        FOLDER + "requirements.yaml",
                        "--format",
                        "markdown",
                        "--inventory",
                        FOLDER + "inventory/hosts.csv",
                        "--inventory",
                        FOLDER + "inventory/vms.csv")
                .out();

        assertThat(text)
                .contains(
                        "| Host failure: Databases | Not covered | With one host down, 240 GB",
                        "(Failover Clustering) | RTO 2 min | RPO 0 s, RTO 1 min 45 s |",
                        "Recommended; no verdict depends on it.",
                        "| VM groups | 2, without a workload type |",
                        "does not suit the host RTO of 2 min",
                        "Additional memory: Upgrade each host to 192 GB of memory | Primary site | 192 GB |");
    }

    @Test
    void aWitnessThatTwoNodesNeedIsNotCalledOptional() {
        DesignResult design = twoNodes();

        assertThat(design.conditions())
                .anyMatch(condition -> condition.text().contains("witness"))
                .noneMatch(condition -> condition.detail().contains("no verdict depends"));
        assertThat(SharedAssessments.of(Scenario.of("new.yaml", """
                        format: faultline/scenario/1
                        needs: { unplannedHostFailure: yes }
                        have: { vmCount: 4, vmMemory: 32GB, vmStorage: 1TB }
                        target: { hosts: 2 }
                        """))
                        .recommended()
                        .conditions())
                .anyMatch(condition -> condition.text().contains("witness"))
                .noneMatch(condition -> condition.detail().contains("no verdict depends"));
        assertThat(design.status()).isEqualTo("All 2 met, 1 with conditions");
    }

    @Test
    void bothOptionsFailForATargetThatOnlyASingleFailureMisses() {
        DesignResult design = twoNodes();
        var missed = Optional.of(TestOutcomes.runs(2, 1, Optional.empty(), Optional.empty()));
        DesignResult swept = design.withVerdicts(design.requirements().stream()
                .map(verdict -> verdict.withSweep(missed))
                .toList());

        var raw = VerdictExit.of("not-met", null);
        var displayed = VerdictExit.of(null, "not-met");
        assertThat(raw.reason(design)).isEmpty();
        assertThat(raw.reason(swept)).isEqualTo(displayed.reason(swept));
        assertThat(VerdictExit.of(null, null).reason(swept)).isEmpty();
        assertThat(displayed.reason(design)).isEmpty();
        assertThat(displayed.reason(swept)).contains("Not met: 2 of 2 requirements in the recommended design.");
    }

    private static DesignResult twoNodes() {
        return SharedAssessments.of(Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: yes, storageMoveWithoutDowntime: yes }
                have: { windows: 2025, hosts: 2, oneCluster: yes, sharedStorage: yes, witness: no, domain: yes,
                  hostMemory: 128GB, vmMemory: 16GB, vmCount: 2, secondVolume: yes }
                """)).recommended();
    }
}
