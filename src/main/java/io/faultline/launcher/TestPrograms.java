package io.faultline.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the programs that tests and benchmarks use, and installs them where `apt-get` needs no password.
final class TestPrograms {
    /// Chromium without its user interface, which needs much less CPU time for each new window.
    private static final String HEADLESS_SHELL = "chromium-headless-shell";

    private TestPrograms() {}

    static Optional<Path> findBrowser() {
        Stream<Path> onPath = Stream.of(
                        HEADLESS_SHELL, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
                .flatMap(name -> Programs.find(name).stream());
        Stream<Path> onMac = Stream.of("Google Chrome", "Chromium")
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
        if (Programs.find(HEADLESS_SHELL).isEmpty()) {
            install(HEADLESS_SHELL, "the browser tests");
        }
        if (findBrowser().isEmpty()) {
            install("chromium", "the browser tests");
        }
        return findBrowser();
    }

    /// Returns the folder that has `initdb` and `postgres`.
    static Optional<Path> findOrInstallPostgres() throws IOException {
        if (findPostgres().isEmpty()) {
            install("postgresql", "the database tests");
        }
        return findPostgres();
    }

    static Optional<Path> findOrInstallHaproxy() throws IOException {
        if (findHaproxy().isEmpty()) {
            install("haproxy", "the cluster benchmark");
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

    private static void install(String debianPackage, String purpose) throws IOException {
        boolean root = System.getProperty("user.name").equals("root");
        if (Programs.find("apt-get").isEmpty()
                || (!root
                        && (Programs.find("sudo").isEmpty()
                                || !Programs.capture(new ProcessBuilder("sudo", "-n", "true"))
                                        .succeeded()))) {
            return;
        }
        System.err.println("Installing " + debianPackage + " for " + purpose + " ...");
        if (!aptGet(root, "install", "-y", debianPackage).succeeded()) {
            aptGet(root, "update");
            var result = aptGet(root, "install", "-y", debianPackage);
            if (!result.succeeded()) {
                System.err.print(result.output());
            }
        }
    }

    private static Programs.Result aptGet(boolean root, String... arguments) throws IOException {
        var command = new ArrayList<>(root ? List.of("apt-get", "-qq") : List.of("sudo", "-n", "apt-get", "-qq"));
        command.addAll(List.of(arguments));
        return Programs.capture(new ProcessBuilder(command));
    }
}
