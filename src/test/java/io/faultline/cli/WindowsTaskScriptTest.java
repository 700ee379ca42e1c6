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
    private static final String PRIVATE_FILE = " /grant *S-1-5-19:F *S-1-5-32-544:F *S-1-5-18:F /inheritance:r";
    private static final String PRIVATE_FOLDER = PRIVATE_FILE.replace(":F", ":(OI)(CI)F");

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
                        "-File \"ROOT/faultline-supervisor.ps1\" -LogFile \"ROOT/task/faultline.log\"",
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
                        "-LogFile \"ROOT/logs/server.log\"",
                        "Open port 443",
                        "exit 0")
                .doesNotContain("faultline.log", "unused", ".data");
        assertThat(read("ansi").lines()).contains("icacls ROOT/Büro" + PRIVATE_FOLDER);
    }

    @Test
    void existingFoldersWithOnlyOurFilesStopInheritingPermissions() throws IOException {
        assertThat(read("own-folders").lines())
                .contains(
                        "icacls ROOT/task" + PRIVATE_FOLDER,
                        "icacls ROOT/db" + PRIVATE_FOLDER,
                        "icacls ROOT/saved" + PRIVATE_FOLDER,
                        "exit 0");
        assertThat(read("own-folders-output")).doesNotContain("other files");
    }

    @Test
    void inASharedFolderOnlyOurFilesStopInheritingPermissions() throws IOException {
        assertThat(read("shared-folders").lines())
                .containsSubsequence(
                        "icacls ROOT/db/upkeep" + PRIVATE_FOLDER,
                        "icacls ROOT/db/faultline.mv.db" + PRIVATE_FILE,
                        "icacls ROOT/db/server.log.1" + PRIVATE_FILE,
                        "icacls ROOT/saved/before upgrade.zip" + PRIVATE_FILE,
                        "icacls ROOT/saved/faultline-2027-01-08.zip" + PRIVATE_FILE,
                        "icacls ROOT/saved /grant *S-1-5-19:(OI)(CI)F",
                        "exit 0");
        assertThat(read("shared-folders"))
                .doesNotContain("other.", "saved/backups", "db/replaced", "ROOT/db" + PRIVATE_FOLDER);
        assertThat(read("shared-folders-output")).contains("saved' also has other files");
    }

    @ParameterizedTest
    @CsvSource({
        "heap-unset, -XX:MaxRAMPercentage=50",
        "heap-system, -XX:MaxRAMPercentage=50 -Xmx3g",
        "heap-256m, -XX:MaxRAMPercentage=50 -Xmx256m",
        "heap-4GB, -XX:MaxRAMPercentage=50 -Xmx4096m",
        "heap-kept, -XX:MaxRAMPercentage=50 -Xmx3g -Xmx4096m",
        "heap-reset, -XX:MaxRAMPercentage=50"
    })
    void theHeapLimitReachesTheServer(String scenario, String options) throws IOException {
        assertThat(read(scenario + "-run").lines()).contains("Options " + options);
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
    @CsvSource({"default", "restart", "rotating", "earlier-task"})
    void aStartPrintsOnlyItsOwnMessages(String scenario) throws IOException {
        assertThat(read(scenario)).contains("exit 0");
        assertThat(read(scenario + "-output")).containsOnlyOnce("Faultline is ready");
    }

    @ParameterizedTest
    @CsvSource({"failing, Port 443 is in use.", "silent, not ready after 20 s", "blocked, The task is not running"})
    void aServerThatDoesNotBecomeReadyFailsTheScript(String scenario, String message) throws IOException {
        assertThat(read(scenario)).contains("exit 2");
        assertThat(read("errors")).contains(message);
    }

    @Test
    void theSupervisorRestartsAfterEachFailureWithAGrowingDelay() throws IOException {
        assertThat(read("failing"))
                .contains("Run /d /s /c \"\"ROOT/faultline.cmd\" run --log-file \"ROOT/task/faultline.log\" "
                        + ">NUL 2>\"ROOT/task/start-errors.txt\"\" with ROOT/task/cache");
        assertThat(read("failing").lines().filter(line -> line.startsWith("Sleep")))
                .containsExactly("Sleep 10", "Sleep 20", "Sleep 40", "Sleep 60", "Sleep 60", "Sleep 10", "Sleep 20");
    }

    @Test
    void stopEndsTheSupervisorBeforeTheServer() throws IOException {
        assertThat(read("stop"))
                .containsSubsequence("Stop-ScheduledTask", "Stop-Process -Id server", "exit 0")
                .doesNotContain("Start-");
    }

    @ParameterizedTest
    @CsvSource({
        "not-installed, is not installed",
        "text-file, has the extension .txt",
        "writable-program, must not control all of",
        "missing-file, https-key does not exist",
        "heap-255MB, 255MB' is not a valid heap limit",
        "heap-4096, 4096' is not a valid heap limit",
        "heap-restart, cannot be used with Restart",
        "denied, Cannot set the permissions",
        "foreign-task, not created by this script"
    })
    void aFailureLeavesTheTaskAsItIs(String scenario, String message) throws IOException {
        assertThat(read(scenario)).contains("exit 2").doesNotContain("Register", "Stop-", "Start-");
        assertThat(read("errors")).contains(message).hasLineCount(14);
    }

    private static String read(String name) throws IOException {
        return Files.readString(output.resolve(name + ".txt"));
    }
}
