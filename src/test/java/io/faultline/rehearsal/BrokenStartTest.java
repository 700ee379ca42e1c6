package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A broken start hides no damage, and its repairs are not damage.
@NullMarked
class BrokenStartTest {
    private static final String LAB = HealthLabs.LAB.substring(0, HealthLabs.LAB.indexOf("    happened:")) + """
                acceptance: [{ title: Any state passes., condition: "true", fail: Never. }]
            setup:
              script:
            """;
    private static final String WITNESS =
            "Set-ClusterQuorum -FileShareWitness \\\\FS1\\Witness; Invoke-Fault -Witness CLU1";
    private static final String REPLICATE =
            "Remove-VMReplication WEB01 -ComputerName HV01; Remove-VMReplication WEB01 -ComputerName HV02;"
                    + " Remove-VM WEB01 -ComputerName HV02 -Force; Enable-VMReplication WEB01 HV02 80 Kerberos -ComputerName HV01;"
                    + " Start-VMInitialReplication WEB01 -ComputerName HV01";
    private static final String POOL =
            "{ defaults: { host: { drives: 4 } }, cluster: { nodes: [HV01, HV02, HV03], storageSpacesDirect: yes } }";
    private static final String SWITCH =
            "{ hosts: [{ name: HV01, adapters: [NIC1, NIC2], switches: [{ name: LAN, uplinks: [NIC1] }] }],"
                    + " vms: [{ name: APP01, on: HV01, switch: LAN, vlan: 10 }] }";

    static Stream<Arguments> cases() {
        String san = "four-nodes-san";
        String paused = "Suspend-VMReplication WEB01 -ComputerName HV01";
        String oversized = "Stop-VM SQL01 -TurnOff; Set-VMMemory SQL01 -StartupBytes 90GB";
        String vlan = "Set-VMNetworkAdapterVlan -VMName APP01 -Access -VlanId ";
        String unplugged = "Invoke-Fault -NetworkPort HV01 -Adapter NIC1";
        return Stream.of(
                Arguments.of(
                        "vm-data",
                        san,
                        "Stop-VM SQL01 -TurnOff",
                        "Remove-ClusterGroup SQL01 -RemoveResources -Force; Remove-VM SQL01 -Force"),
                Arguments.of("witness", san, WITNESS, "Set-ClusterQuorum -NoWitness"),
                Arguments.of("", san, WITNESS, "Set-ClusterQuorum -CloudWitness -AccountName other -AccessKey k"),
                Arguments.of("node-member", san, "Stop-ClusterNode HV04; settle", "Remove-ClusterNode HV04 -Force"),
                Arguments.of("", san, oversized, "Set-VMMemory SQL01 -StartupBytes 16GB; Start-VM SQL01"),
                Arguments.of("vm-resources", san, oversized, "Set-VMMemory SQL01 -StartupBytes 8GB; Start-VM SQL01"),
                Arguments.of("replication", "second-site", paused, "Remove-VMReplication WEB01 -ComputerName HV01"),
                Arguments.of("", "second-site", paused, REPLICATE),
                Arguments.of(
                        "replication-settings",
                        "second-site",
                        "Remove-VMReplication FILE01 -ComputerName HV01",
                        REPLICATE.substring(REPLICATE.indexOf("; ") + 2).replace("WEB01", "FILE01")),
                Arguments.of("", POOL, "Invoke-Fault -Drive HV01-1", "Repair-Fault -Drive HV01-1"),
                Arguments.of("", SWITCH, vlan + 20, vlan + 10),
                Arguments.of("vm-network", SWITCH, vlan + 20, vlan + 30),
                Arguments.of(
                        "",
                        SWITCH,
                        unplugged,
                        "New-VMSwitch New -ComputerName HV01 -NetAdapterName NIC2; Connect-VMNetworkAdapter -VMName APP01 -SwitchName New;"
                                + " Remove-VMSwitch LAN -ComputerName HV01 -Force"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void chargesOnlyDamage(String fact, String blueprint, String setup, String script) {
        var files =
                HealthLabs.files(LAB.replace("four-nodes-san", blueprint.startsWith("{") ? "blueprint.yaml" : blueprint)
                        + "    - " + setup.replace("; ", "\n    - "));
        files.put("blueprint.yaml", blueprint);

        LabRun run = HealthLabs.play(files, script);

        assertThat(SetupPlayer.validate(run.play())).isEmpty();
        assertThat(String.join(" ", Damage.submit(run))).isEqualTo(fact);
    }
}
