package io.faultline.simulation.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.event.MigrationEvent.QuickMigrationCompleted;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmState;
import io.faultline.testing.Scripted;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A VM that an administrator has paused, alone and in a cluster.
class VmPauseTest {
    private static final String TWO = """
            cluster: { name: CLU1, nodes: [HV01, HV02], witness: { kind: fileShare, name: FSW } }
            storage: [{ name: SAN, volumes: [{ name: CSV1, size: 1TB }] }]
            vms:
              - { name: WEB01, on: HV01, memory: 8GB, disk: 50GB, changeRate: 1MB/s }
            """;

    private static Scripted paused(String... then) {
        String[] lines = new String[then.length + 1];
        lines[0] = "Suspend-VM WEB01";
        System.arraycopy(then, 0, lines, 1, then.length);
        return Scripted.of(TWO, lines);
    }

    @Test
    void aPausedVmKeepsItsMemoryAndItsRole() {
        Scripted end = paused("+1h Get-VM WEB01");
        Vm web = end.vm("WEB01");
        assertThat(web.state()).isEqualTo(VmState.PAUSED);
        assertThat(web.role()).isEqualTo(RoleState.ONLINE);
        assertThat(web.heartbeatOk()).isFalse();
        assertThat(end.state().memoryFree(web.owner()))
                .isEqualTo(end.host("HV01").memoryBytes() - web.spec().memory().bytes());
        end.run()
                .answers()
                .getFirst()
                .rows()
                .values()
                .forEach(row -> assertThat(row.get("MemoryAssigned")).isEqualTo(8L << 30));
    }

    @Test
    void itGoesOnWithoutABootAndHasNotRunInBetween() {
        Scripted end = Scripted.of(TWO, "+10m Suspend-VM WEB01", "+1h Resume-VM WEB01", "+1m Get-VM WEB01");
        assertThat(end.vm("WEB01").heartbeatOk()).isTrue();
        assertThat(end.all(VmEvent.VmStarted.class)).isEmpty();
        assertThat(end.run().answers().getLast().rows().text()).contains("00:11:00");
    }

    @ParameterizedTest
    @CsvSource({
        "Move-ClusterVirtualMachineRole WEB01 -Node HV02, Paused",
        "Checkpoint-VM WEB01, Paused",
        "Stop-VM WEB01, NotRunning",
        "Start-VM WEB01, Paused",
    })
    void itRefusesWhatNeedsItsGuest(String line, String reason) {
        Scripted end = paused(line).wasRefused(reason);
        assertThat(end.vm("WEB01").state()).isEqualTo(VmState.PAUSED);
    }

    @Test
    void aDrainLeavesItWhereItIsAndSaysWhy() {
        Scripted end = paused("Suspend-ClusterNode HV01 -Drain", "settle");
        assertThat(end.vm("WEB01").owner()).isEqualTo(end.host("HV01").id());
        assertThat(end.all(io.faultline.fabric.event.ClusterEvent.NodeDrainFailed.class))
                .singleElement()
                .satisfies(e -> assertThat(e.refusals()).extracting("reason").containsExactly("Paused"));
    }

    @Test
    void aQuickMigrationSavesItAndItRunsThere() {
        Scripted end = paused("Move-ClusterVirtualMachineRole WEB01 -Node HV02 -MigrationType Quick", "settle");
        assertThat(end.all(QuickMigrationCompleted.class)).hasSize(1);
        assertThat(end.vm("WEB01").owner()).isEqualTo(end.host("HV02").id());
        assertThat(end.vm("WEB01").isRunning()).isTrue();
    }

    @Test
    void whenItsHostDiesItBootsElsewhere() {
        Scripted end = paused("Invoke-Fault -PowerLoss HV01", "settle");
        assertThat(end.vm("WEB01").owner()).isEqualTo(end.host("HV02").id());
        assertThat(end.all(VmEvent.VmStarted.class)).hasSize(1);
        assertThat(end.vm("WEB01").heartbeatOk()).isTrue();
    }

    @Test
    void itIsSavedWhileItIsPausedAndStartsFromThere() {
        Scripted end = paused("Save-VM WEB01", "Resume-VM WEB01", "settle");
        end.wasRefused("Saving");
        assertThat(end.vm("WEB01").state()).isEqualTo(VmState.SAVED);
    }

    @Test
    void aGuestThatWasShuttingDownGoesOnWithThat() {
        Scripted end = Scripted.of(
                TWO, "Stop-VM WEB01", "+1s Suspend-VM WEB01", "+1h Get-VM WEB01", "Resume-VM WEB01", "settle");
        assertThat(end.run().answers().getFirst().rows().text()).contains("Paused");
        assertThat(end.vm("WEB01").state()).isEqualTo(VmState.OFF);
    }

    @Test
    void withoutItsStorageItDoesNotGoOn() {
        Scripted end = paused("Invoke-Fault -Volume CSV1", "Resume-VM WEB01");
        end.wasRefused("StorageUnavailable");
        assertThat(end.vm("WEB01").state()).isEqualTo(VmState.PAUSED);
    }

    @Test
    void itsHostWritesBothIntoItsLog() {
        Scripted end = paused(
                "+1m Resume-VM WEB01",
                "+2m Get-WinEvent -ComputerName HV01 -LogName Microsoft-Windows-Hyper-V-Worker-Admin");
        assertThat(end.run().answers().getFirst().rows().text()).containsSubsequence("18518", "18516");
    }

    @Test
    void aFabricMayBeginWithOne() {
        Scripted end = Scripted.of(TWO.replace("memory: 8GB", "state: Paused, memory: 8GB"), "Resume-VM WEB01");
        assertThat(end.vm("WEB01").heartbeatOk()).isTrue();
        assertThat(end.at(VmEvent.VmResumed.class)).isLessThan(Duration.ofSeconds(1));
    }
}
