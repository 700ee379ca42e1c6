package io.faultline.bench.windows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// A temporary Wine prefix, which has its own drive C and its own list of processes.
public final class WinePrefix implements AutoCloseable {
    private final Path wine;
    private final Path folder;

    /// Creates an empty prefix. [#boot] must follow.
    ///
    /// @param wine the program, with `wineserver` beside it
    public WinePrefix(Path wine) throws IOException {
        this.wine = wine;
        folder = Files.createTempDirectory("faultline-wine");
        Runtime.getRuntime().addShutdownHook(new Thread(this::close)); // for Ctrl+C
    }

    public void boot() throws IOException {
        CommandResult.requireSuccess(command("wineboot", "--init"));
    }

    public Path driveC() {
        return folder.resolve("drive_c");
    }

    /// Returns a Windows command, not yet started.
    public ProcessBuilder command(String... arguments) {
        return process(wine, arguments);
    }

    /// Terminates the only Java process in this prefix, as the task's `Stop` does. No shutdown hook runs.
    public void killJava() throws IOException {
        List<String> processes = CommandResult.requireSuccess(command("tasklist", "/fo", "csv", "/nh")).stream()
                .filter(line -> line.startsWith("\"java.exe\""))
                .toList();
        if (processes.size() != 1) {
            throw new IOException("Expected one java.exe, but found " + processes + ".");
        }
        String id = processes.getFirst().split("\",\"", -1)[1];
        CommandResult.requireSuccess(command("taskkill", "/f", "/pid", id));
    }

    /// Ends the processes of this prefix, and deletes it.
    @Override
    public synchronized void close() {
        if (!Files.exists(folder)) {
            return;
        }
        try {
            CommandResult.of(process(wine.resolveSibling("wineserver"), "--kill"));
            CommandResult.of(process(wine.resolveSibling("wineserver"), "--wait"));
            // This must not follow links: drive Z is a link to the root folder.
            try (var paths = Files.walk(folder)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        } catch (IOException failure) {
            System.err.println("Cannot delete the Wine prefix " + folder + ": " + failure);
        }
    }

    private ProcessBuilder process(Path program, String... arguments) {
        var builder = new ProcessBuilder(program.toString()).directory(folder.toFile());
        builder.command().addAll(List.of(arguments));
        Map<String, String> environment = builder.environment();
        // The caller's settings, such as a database or a display, must not reach the program.
        environment.keySet().retainAll(List.of("PATH", "USER"));
        environment.put("HOME", folder.toString());
        environment.put("LC_ALL", "C.UTF-8");
        environment.put("WINEPREFIX", folder.toString());
        environment.put("WINEDEBUG", "-all");
        // Otherwise, Wine offers to download Mono and Gecko, and creates menu entries.
        environment.put("WINEDLLOVERRIDES", "mscoree,mshtml,winemenubuilder.exe=");
        return builder;
    }
}
