package io.faultline.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/// Runs a script in the installed PowerShell 7.
public final class PowerShell7 {
    private PowerShell7() {}

    /// Fails with the script's output if it does not succeed, and skips the test if PowerShell is missing.
    public static void run(Path log, Path script, Path... arguments) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("pwsh", "-NoProfile", "-NonInteractive", "-File", script.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Stream.of(arguments).map(Path::toString).forEach(builder.command()::add);
        builder.environment().put("POWERSHELL_TELEMETRY_OPTOUT", "1");
        Process pwsh;
        try {
            pwsh = builder.start();
        } catch (IOException missing) {
            throw new TestAbortedException(
                    "Cannot start pwsh. Install PowerShell 7 and add its folder to PATH.", missing);
        }
        try {
            assertThat(pwsh.waitFor(2, TimeUnit.MINUTES)).as("pwsh ends").isTrue();
        } finally {
            pwsh.destroyForcibly();
        }
        assertThat(pwsh.exitValue()).as(Files.readString(log)).isZero();
    }
}
