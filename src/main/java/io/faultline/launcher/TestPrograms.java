package io.faultline.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the programs that tests and benchmarks use, and offers to install missing ones.
final class TestPrograms {
    /// Chromium without its user interface, which needs much less CPU time for each new window.
    private static final String HEADLESS_SHELL = "chromium-headless-shell";

    private TestPrograms() {}

    static Optional<Path> findBrowser() {
        Stream<Path> onPath = Stream.of(
                        HEADLESS_SHELL,
                        "chromium",
                        "chromium-browser",
                        "google-chrome",
                        "google-chrome-stable",
                        "microsoft-edge")
                .flatMap(name -> Programs.find(name).stream());
        Stream<Path> onMac = Stream.of("Google Chrome", "Chromium", "Microsoft Edge")
                .map(name -> Path.of("/Applications", name + ".app", "Contents/MacOS", name));
        Stream<Path> onWindows = Stream.of(
                        "Google/Chrome/Application/chrome.exe", "Microsoft/Edge/Application/msedge.exe")
                .flatMap(name -> windowsProgramFolders().map(folder -> folder.resolve(name)));
        return Stream.of(onPath, onMac, onWindows)
                .flatMap(paths -> paths)
                .filter(Files::isExecutable)
                .findFirst();
    }

    static Optional<Path> findOrInstallBrowser() throws IOException {
        if (findBrowser().isEmpty()) {
            PackageInstaller.ofThisComputer().offer("Chromium, Chrome or Edge", HEADLESS_SHELL, "chromium");
        }
        return findBrowser();
    }

    /// Returns the folder that has `initdb` and `postgres`.
    static Optional<Path> findOrInstallPostgres() throws IOException {
        if (findPostgres().isEmpty()) {
            PackageInstaller.ofThisComputer().offer("PostgreSQL", "postgresql");
        }
        return findPostgres();
    }

    static Optional<Path> findOrInstallHaproxy() throws IOException {
        if (findHaproxy().isEmpty()) {
            PackageInstaller.ofThisComputer().offer("HAProxy", "haproxy");
        }
        return findHaproxy();
    }

    /// Debian puts it in `/usr/sbin`, which only root has on the `PATH`.
    private static Optional<Path> findHaproxy() {
        return Programs.find("haproxy").or(() -> Programs.findIn(Path.of("/usr/sbin"), "haproxy"));
    }

    static Optional<Path> findPostgres() throws IOException {
        var folders = new ArrayList<Path>();
        addBinFolders(Path.of("/usr/lib/postgresql"), "*", folders);
        addBinFolders(Path.of("/usr"), "pgsql-*", folders);
        addBinFolders(Path.of("/Library/PostgreSQL"), "*", folders);
        addBinFolders(Path.of("/opt/homebrew/opt"), "postgresql*", folders);
        addBinFolders(Path.of("/usr/local/opt"), "postgresql*", folders);
        for (Path programs : windowsProgramFolders().toList()) {
            addBinFolders(programs.resolve("PostgreSQL"), "*", folders);
        }
        folders.sort(Comparator.reverseOrder());
        Optional<Path> initdb = Programs.find("initdb");
        if (initdb.isPresent()) {
            folders.add(initdb.get().toRealPath().resolveSibling(""));
        }
        return folders.stream()
                .filter(folder -> Programs.findIn(folder, "initdb").isPresent()
                        && Programs.findIn(folder, "postgres").isPresent())
                .findFirst();
    }

    private static void addBinFolders(Path parent, String glob, List<Path> folders) throws IOException {
        if (Files.isDirectory(parent)) {
            try (var children = Files.newDirectoryStream(parent, glob)) {
                children.forEach(child -> folders.add(child.resolve("bin")));
            }
        }
    }

    private static Stream<Path> windowsProgramFolders() {
        return Stream.of("ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA")
                .flatMap(name -> Stream.ofNullable(System.getenv(name)))
                .map(Path::of);
    }
}
