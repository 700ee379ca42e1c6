package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class WhereTest {
    @Test
    void aRefusalBelongsToTheLastCommandOfAPipeline() {
        String line = "Get-StorageFaultDomain -FriendlyName HV01 | Enable-StorageMaintenanceMode";

        assertThat(Where.of(line, line).cmdlet()).isEqualTo("Enable-StorageMaintenanceMode");
        assertThat(Where.of(line, line).part()).isEqualTo("Enable-StorageMaintenanceMode");
    }

    @Test
    void aPipeInsideAnArgumentStartsNoCommand() {
        assertThat(Where.of("", "Start-VM -Name 'it''s | (' -VM (Get-VM | Sort-Object)")
                        .cmdlet())
                .isEqualTo("Start-VM");
    }
}
