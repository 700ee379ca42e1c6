package io.faultline.simulation.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.event.MigrationEvent.QuickMigrationStarted;
import io.faultline.testing.Scripted;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class FailbackMigrationTypeTest {
    @ParameterizedTest
    @CsvSource({"3000, 0", "2000, 0", "1000, 1"})
    void onlyALowPriorityRoleFailsBackByQuickMigration(int priority, int quickMigrations) {
        Scripted run = Scripted.of(
                "{ cluster: { nodes: [HV01, HV02, HV03] }, vms: [{ name: SQL01, on: HV02 }] }",
                "(Get-ClusterGroup SQL01).Priority = " + priority,
                "(Get-ClusterGroup SQL01).AutoFailbackType = 1",
                "Set-ClusterOwnerNode -Group SQL01 -Owners HV01",
                "Stop-ClusterNode HV01",
                "settle",
                "Start-ClusterNode HV01",
                "settle");

        assertThat(run.vm("SQL01").owner()).isEqualTo(run.host("HV01").id());
        assertThat(run.all(QuickMigrationStarted.class)).hasSize(quickMigrations);
    }
}
