package io.faultline.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// An ahead-of-time cache of the JVM, trained by running one command. The JVM loads all classes of a cache when it
/// starts, so a small command has a small cache of its own.
enum StartupCache {
    RUN("server.options"),
    ADVISE("cli.options"),
    SIMULATE("cli.options");

    /// The file in `src/dist` with the JVM options. A cache works only with the same collector and object headers.
    private final String options;

    StartupCache(String options) {
        this.options = options;
    }

    static StartupCache named(String label) {
        return Stream.of(values())
                .filter(cache -> cache.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new LauncherException("Usage: faultline prepare run|advise|simulate"));
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Writes the cache beside the extracted jar.
    ///
    /// @return a sentence about the failure; empty if the command succeeded and the JVM wrote the cache
    Optional<String> train(Project project, Path app) throws IOException {
        Path cache = app.resolve(label() + ".aot");
        Path log = app.resolve(label() + ".log");
        Path data = app.resolve("training-data");
        FileTrees.delete(cache);
        FileTrees.delete(data);
        var command = new ArrayList<>(List.of(
                Programs.jdkTool("java"),
                "@src/dist/" + options,
                "-XX:TieredStopAtLevel=1", // Trains faster; the cache works with any compiler.
                "-XX:AOTCacheOutput=" + project.nameOf(cache),
                "-jar",
                app.resolve("faultline.jar").toString(),
                label()));
        command.addAll(
                switch (this) {
                    case RUN -> List.of("--once", "--port", "0", "--data", data.toString());
                    case ADVISE, SIMULATE -> List.of("src/test/resources/examples/" + label() + ".yaml");
                });
        var result = Programs.capture(project.process(command));
        Files.writeString(log, result.output());
        FileTrees.delete(data);
        if (result.succeeded() && Files.exists(cache)) {
            return Optional.empty();
        }
        FileTrees.delete(cache);
        return Optional.of("Training the startup cache failed; see " + log + ".");
    }
}
