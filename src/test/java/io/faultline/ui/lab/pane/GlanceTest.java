package io.faultline.ui.lab.pane;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.workbench.Screen;
import io.faultline.workbench.TestBench;
import io.faultline.workbench.model.AttemptId;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlanceTest {
    private final TestBench bench = TestBench.inMemory();

    @AfterEach
    void close() {
        bench.close();
    }

    @ParameterizedTest
    @CsvSource({"Get-VM, true", "Stop-VM -Name NoSuchVm, true", "Stop-VM -Name WEB01 -TurnOff, false"})
    void onlyACommandWithAnEffectChangesMoreThanTheConsole(String command, boolean onlyConsole) {
        AttemptId id = bench.open(TestBench.TASK);
        var screen = new Screen();
        bench.attempt(id).subscribe(true, screen);
        Glance before = Glance.after(null, screen.last());

        var _ = bench.attempt(id).submit(command);
        bench.pass(Duration.ofMillis(50));

        Glance after = Glance.after(before, screen.last());
        assertThat(after.isOnlyLaterThan(before)).isFalse();
        assertThat(after.isSameExceptForTimeAndConsole(before)).isEqualTo(onlyConsole);
    }
}
