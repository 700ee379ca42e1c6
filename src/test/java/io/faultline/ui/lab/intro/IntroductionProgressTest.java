package io.faultline.ui.lab.intro;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.Scripted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class IntroductionProgressTest {

    private static final String MIGRATE = "Move-ClusterVirtualMachineRole -Name WEB01 -MigrationType Live";

    @Test
    void theVmMigratesAndFailsOverWithinHalfAMinute() throws IOException {
        var progress = after(MIGRATE, "settle", "Invoke-Fault -PowerLoss HV02", "Start-Sleep -Seconds 30");

        assertThat(progress.migration()).startsWith("WEB01 moved from HV01 to HV02");
        assertThat(progress.powerLoss()).startsWith("HV02 lost power");
        assertThat(String.join("\n", progress.recovery()))
                .containsSubsequence(
                        "marked it Isolated",
                        "marked Down",
                        "failed over to HV01",
                        "was online",
                        "Booting took the last 5 s.");
        assertThat(progress.recovered()).isTrue();
    }

    @Test
    void thePowerLossOfAnEmptyHostCompletesNoStep() throws IOException {
        assertThat(after("Invoke-Fault -PowerLoss HV02", "settle"))
                .isEqualTo(new IntroductionProgress("", "", List.of(), false));
    }

    @Test
    void aLaterFailureDoesNotUndoTheCompletedSteps() throws IOException {
        var progress = after("Invoke-Fault -PowerLoss HV01", "settle", "Invoke-Fault -PowerLoss HV02", "settle");

        assertThat(progress.powerLoss()).startsWith("HV01 lost power");
        assertThat(progress.recovered()).isTrue();
    }

    private static IntroductionProgress after(String... commands) throws IOException {
        String blueprint = Files.readString(Path.of("labs/blueprints/introduction.yaml"));
        return IntroductionProgress.of(Scripted.of(blueprint, commands).run().events());
    }
}
