package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.state.FabricState;
import io.faultline.testing.Scripted;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The disk of a removed VM at an interactive prompt.
class OrphanedDiskTest {
    private static final String NEW = "New-VM APP01 -NewVHDPath APP01.vhdx -NewVHDSizeBytes 10GB -Path CSV1";

    @Test
    void newVmDoesNotOverwriteIt() {
        FabricState state = Scripted.of("""
                        cluster: { nodes: [HV01, HV02] }
                        storage: [{ name: SAN, volumes: [CSV1] }]
                        """, NEW, "Remove-VM APP01 -Force").state();

        ScriptStep step = start(NEW, ConsoleOptions.INTERACTIVE).next(new Moment(state, Bench.NOW, List.of()));

        assertThat(step.commands()).isEmpty();
        assertThat(step.shown().toString()).contains("The file exists");
    }

    private static ScriptRun start(String script, ConsoleOptions options) {
        return new ScriptRun(new Variables(ScriptHost.STANDALONE, ScriptLimits.STANDARD, options), script);
    }
}
