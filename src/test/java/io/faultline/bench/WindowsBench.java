package io.faultline.bench;

import static io.faultline.bench.windows.CommandResult.requireSuccess;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.bench.learners.ReturningLearner;
import io.faultline.bench.windows.CommandResult;
import io.faultline.bench.windows.Java24Conversion;
import io.faultline.bench.windows.WineInstallation;
import io.faultline.bench.windows.WinePrefix;
import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Runs the portable zip through `faultline.cmd` under Wine. It measures no time, and ends at the first failed step.
@NullMarked
final class WindowsBench {
    private static final String[] SIMULATE = {"simulate", "examples/simulate.yaml"};
    private static final String[] WHAT_IF = {"what-if", "cpu", "Xeon Gold 6130", "Xeon Gold 6430"};
    private static final String BACKUP = "C:\\Faultline Data\\after the kill.zip";
    private static final String NOTES = "Entered before the kill";

    private final WineInstallation program;

    private WindowsBench(WineInstallation program) {
        this.program = program;
    }

    static void run(Options options) throws Exception {
        var given = WindowsPrerequisites.of(options);
        System.out.printf(
                "%s under Wine %d, with Java %d for Windows and no startup caches%n",
                given.archive().getFileName(), given.wineVersion(), given.javaVersion());
        try (var prefix = new WinePrefix(given.wine())) {
            prefix.boot();
            var program = new WineInstallation(prefix);
            program.unpack(given.archive(), given.jdk());
            List<String> simulation = requireSuccess(program.onLinux(SIMULATE));
            List<String> answer = requireSuccess(program.onLinux(WHAT_IF));
            if (given.needsConversion()) {
                System.out.printf(
                        "Converted a copy for Java 24: %d classes are marked as Java 24, the runtime is marked as Java"
                                + " 25,%nunknown JVM options are ignored, and experimental ones are unlocked.%n",
                        Java24Conversion.apply(program.home()));
            } else {
                System.out.println("The archive runs without conversion.");
            }
            var bench = new WindowsBench(program);
            bench.compare(simulation, SIMULATE);
            bench.compare(answer, WHAT_IF);
            bench.killAndRestore();
        } catch (AssertionError failure) {
            throw new IllegalStateException("A step failed under Wine.", failure);
        }
        System.out.println("All steps passed.");
    }

    private void compare(List<String> onLinux, String... command) throws IOException {
        assertThat(requireSuccess(program.onWindows(command))).isNotEmpty().containsExactlyElementsOf(onLinux);
        passed(command[0], "the same " + onLinux.size() + " lines as on Linux");
    }

    private void killAndRestore() throws Exception {
        program.configure(0, "C:\\Faultline Data\\first");
        FaultlineServer server = FaultlineServer.started(program.onWindows("run"));
        URI address = URI.create(server.url());
        passed("run", "ready at " + address);
        backUpWhileRunning();

        var learner = new ReturningLearner(address, server.classCode());
        assertThat(learner.setNotes(NOTES)).as("command acknowledged").isTrue();
        passed("lab page", "a learner joined, and a command was acknowledged");
        kill(server);
        passed("kill", "java.exe was terminated");

        passed("backup", requireSuccess(program.onWindows("backup", BACKUP)).getFirst());
        requireSuccess(program.onWindows("restore", BACKUP));
        // In an empty folder, the command can only come from the backup.
        program.configure(address.getPort(), "C:\\Faultline Data\\restored");
        requireSuccess(program.onWindows("restore", BACKUP));
        assertThat(program.prefix().driveC().resolve("Faultline Data/first/replaced"))
                .isNotEmptyDirectory();
        assertThat(program.prefix().driveC().resolve("Faultline Data/restored")).isNotEmptyDirectory();
        passed("restore", "over the existing data, and into an empty folder");

        FaultlineServer restarted = FaultlineServer.started(program.onWindows("run"));
        learner.reload();
        assertThat(learner.hasNotes("Never entered")).as("other notes found").isFalse();
        assertThat(learner.hasNotes(NOTES)).as("acknowledged notes found").isTrue();
        kill(restarted);
        passed("restart", "the restored lab has the result of the command");
    }

    /// Wine 10 has no Unix domain sockets, like Windows Server 2016. A later version may have them.
    private void backUpWhileRunning() throws IOException {
        var result = CommandResult.of(program.onWindows("backup", "C:\\Faultline Data\\while running.zip"));
        if (result.exitCode() == 0) {
            passed("backup", "written by the running server");
        } else {
            assertThat(result.errors()).contains("Stop the server first");
            assertThat(result.exitCode()).isEqualTo(2);
            passed("backup", "cannot reach the running server, says to stop it first, and exits with 2");
        }
    }

    private void kill(FaultlineServer server) throws Exception {
        assertThat(server.log()).noneMatch(line -> line.contains(" ERROR "));
        program.prefix().killJava();
        server.process().onExit().get(1, TimeUnit.MINUTES);
    }

    private static void passed(String step, String result) {
        System.out.printf("%-10s passed: %s%n", step, result);
    }
}
