package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.PowerShell7;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `faultline-task.ps1` in PowerShell 7 with mocks of the Windows commands.
@Tag("long")
class WindowsTaskScriptTest {
    private static Path output = Path.of("");

    @BeforeAll
    static void runAllScenariosInOneProcess(@TempDir Path folder) throws IOException, InterruptedException {
        output = folder;
        PowerShell7.run(
                output.resolve("errors.txt"),
                Path.of("src/test/resources/windows-task/Invoke-Scenarios.ps1"),
                Path.of("src/dist/faultline-task.ps1"),
                output);
    }

    @Test
    void installsAnUnprivilegedTaskWithoutATimeLimit() throws IOException {
        assertThat(read("default"))
                .containsSubsequence(
                        "icacls ROOT /grant *S-1-5-19:(OI)(CI)RX",
                        "ROOT/.data /grant *S-1-5-19:(OI)(CI)F *S-1-5-32-544:(OI)(CI)F *S-1-5-18:(OI)(CI)F /inheritance:r",
                        "Register /d /s /c \"set \"FAULTLINE_CACHE=ROOT/task/cache\" && \"ROOT/faultline.cmd\" run "
                                + "--log-file \"ROOT/task/faultline.log\" >NUL 2>\"ROOT/task/start-errors.txt\"\"",
                        "-AtStartup",
                        "-UserId S-1-5-19 -LogonType ServiceAccount -RunLevel Limited",
                        "-ExecutionTimeLimit 00:00:00",
                        "Start-ScheduledTask",
                        "exit 0")
                .doesNotContain("Open port", "Stop-");
    }

    @Test
    void takesThePathsAndThePortFromTheSettingsFile() throws IOException {
        assertThat(read("configured"))
                .containsSubsequence(
                        "ROOT/faultline.conf /grant *S-1-5-19:R *S-1-5-32-544:F *S-1-5-18:F /inheritance:r",
                        "ROOT/my site.pfx /grant *S-1-5-19:RX",
                        "ROOT/Büro /grant",
                        "ROOT/logs /grant",
                        "Stop-Process -Id server",
                        "Register",
                        "Open port 443",
                        "exit 0")
                .doesNotContain("--log-file", "unused", ".data");
        assertThat(read("ansi").lines()).contains("icacls ROOT/Büro /grant *S-1-5-19:(OI)(CI)F");
    }

    @Test
    void restartAndRemoveEndOnlyTheServerAndKeepTheData() throws IOException {
        assertThat(read("restart")).containsSubsequence("Stop-Process -Id server", "Start-ScheduledTask", "exit 0");
        assertThat(read("remove"))
                .containsSubsequence("Stop-Process -Id server", "Unregister", "Close port", "exit 0")
                .doesNotContain("other-", "icacls");
        assertThat(read("remove-again").lines()).containsExactly("exit 0");
        assertThat(output.resolve("Faultline (lab) & co/.data/faultline.mv.db")).hasContent("grades");
    }

    @ParameterizedTest
    @CsvSource({
        "not-installed, is not installed",
        "writable-program, must not control all of",
        "missing-file, https-key does not exist",
        "denied, Cannot set the permissions",
        "foreign-task, not created by this script"
    })
    void aFailureLeavesTheTaskAsItIs(String scenario, String message) throws IOException {
        assertThat(read(scenario)).contains("exit 2").doesNotContain("Register", "Stop-", "Start-");
        assertThat(read("errors")).contains(message).hasLineCount(5);
    }

    private static String read(String name) throws IOException {
        return Files.readString(output.resolve(name + ".txt"));
    }
}
