package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ExistingReplicaRunbookTest {

    @Test
    void everyScriptedStepPassesForAnInventoryWithReplicas(@TempDir Path folder) throws IOException {
        Path scenario = Files.writeString(folder.resolve("scenario.yaml"), """
                format: faultline/scenario/1
                needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
                have: {betweenSites: 1Gbit/s}
                """);
        Path runbook = folder.resolve("runbook.md");

        Ran ran = Ran.by(
                "advise",
                scenario.toString(),
                "--inventory",
                "src/test/resources/runbook/replica-primary.json",
                "--inventory",
                "src/test/resources/runbook/replica-secondary.json",
                "--cluster",
                "PROD",
                "--runbook",
                runbook.toString());

        assertThat(ran.code()).isZero();
        assertThat(Files.readString(runbook))
                .containsPattern("(?m)^Steps: \\d+ passed, \\d+ manual\\.$")
                .containsSubsequence(
                        "## 1. Failover to the second site",
                        "Failback to the primary site",
                        "Upgrade each host at the second site",
                        "Resume or resynchronize the replication",
                        "Enable replication of the VMs")
                .contains("Server = 'DR-BROKER'")
                .doesNotContain("Remove the present replication", "New-Cluster");
    }
}
