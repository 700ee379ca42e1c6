package io.faultline.ui.lab.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprints;
import io.faultline.console.Shell;
import io.faultline.testing.Scripted;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultRepairsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            four-nodes-san    | -PowerLoss HV01 -Hang HV02
            four-nodes-san    | -Partition 'HV01','HV02,HV03,HV04'
            four-nodes-san    | -StoragePath HV01 -UpdateFails HV02 -MigrationPort HV03 -LogonRight HV04
            four-nodes-san    | -Volume CSV1
            four-nodes-san    | -FullVolume CSV1
            four-nodes-san    | -NetworkPort HV02
            four-nodes-san    | -Network 'Cluster network' -PacketLoss 50
            four-nodes-no-san | -WitnessPath HV01
            four-nodes-no-san | -Witness CLU1
            four-nodes-no-san | -Drive HV01-1, HV02-3
            four-nodes-no-san | -Drive HV01-1 -Condition Pulled
            second-site       | -SiteLine Lyon, Turin -Speed 5Mbit/s -Latency 300
            second-site       | -Site Lyon
            second-site       | -Certificate HV01 -HttpsInspection
            """)
    void oneRoundOfRepairsIsAcceptedAndLeavesNoFault(String name, String fault) {
        String blueprint = Blueprints.text(name);
        List<String> script = new ArrayList<>(List.of("Invoke-Fault " + fault, "+10m"));
        Scripted broken = Scripted.of(blueprint, script.toArray(String[]::new));
        assertThat(FaultRepairs.of(broken.state())).isNotEmpty();

        FaultRepairs.of(broken.state())
                .forEach(repair ->
                        script.add(Shell.print(broken.state(), broken.run().now(), repair)));
        script.add("+30m");
        Scripted repaired = Scripted.of(blueprint, script.toArray(String[]::new));

        assertThat(repaired.run().refusals()).isEmpty();
        assertThat(FaultRepairs.of(repaired.state())).isEmpty();
        assertThat(repaired.state().hosts()).allMatch(host -> host.isRunning());
    }

    @Test
    void anAdministratorsChangesAreNoFaults() {
        Scripted changed = Scripted.of(
                Blueprints.text("four-nodes-san"),
                "Set-ClusterQuorum -FileShareWitness \\\\FS1\\witness",
                "Stop-VM SQL01; Suspend-ClusterNode HV02 -Drain -Wait; Stop-Computer HV02 -Force",
                "Stop-ClusterResource 'File Share Witness'",
                "settle");

        assertThat(changed.run().refusals()).isEmpty();
        assertThat(FaultRepairs.of(changed.state())).isEmpty();
    }
}
