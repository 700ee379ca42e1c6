package io.faultline.bench.windows;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A copy of the portable zip in `C:\Program Files\Faultline`, with a JDK for Windows as its runtime.
public record WineInstallation(WinePrefix prefix) {
    private static final String SCRIPT = "C:\\Program Files\\Faultline\\faultline.cmd";

    public Path home() {
        return prefix.driveC().resolve("Program Files/Faultline");
    }

    public void unpack(Path archive, Path jdk) throws IOException {
        try (var zip = FileSystems.newFileSystem(archive);
                var folders = Files.list(zip.getPath("/"))) {
            copy(folders.findFirst().orElseThrow(), home());
        }
        for (String name : List.of("bin", "conf", "lib", "release")) {
            copy(jdk.resolve(name), home().resolve("runtime").resolve(name));
        }
    }

    /// Writes the settings file with Windows line endings.
    public void configure(int port, String dataFolder) throws IOException {
        Files.writeString(
                home().resolve("faultline.conf"),
                "host = 127.0.0.1\r\nport = " + port + "\r\ndata = " + dataFolder + "\r\n");
    }

    /// Returns a call of `faultline.cmd` under Wine, not yet started.
    public ProcessBuilder onWindows(String... arguments) {
        // Without "call", cmd would remove the first and the last quotation mark of the line.
        return complete(prefix.command("cmd", "/d", "/c", "call", SCRIPT), arguments);
    }

    /// Returns a call of the shell script with the Java of this process, not yet started.
    public ProcessBuilder onLinux(String... arguments) {
        var builder = new ProcessBuilder("sh", "faultline");
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return complete(builder, arguments);
    }

    private ProcessBuilder complete(ProcessBuilder builder, String... arguments) {
        builder.command().addAll(List.of(arguments));
        builder.environment().put("FAULTLINE_CACHE", "off");
        return builder.directory(home().toFile());
    }

    private static void copy(Path source, Path target) throws IOException {
        try (var paths = Files.walk(source)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                Path copy = target.resolve(source.relativize(file).toString());
                Files.createDirectories(copy.resolveSibling(""));
                Files.copy(file, copy);
            }
        }
    }
}
