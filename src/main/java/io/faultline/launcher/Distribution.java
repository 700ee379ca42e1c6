package io.faultline.launcher;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Packs `target/faultline.jar` with the start scripts and the manual: once as a portable zip, and once with a Java
/// runtime for the platform of the build.
final class Distribution {
    /// `jdk.charsets` reads files in legacy encodings, and `jdk.localedata` formats dates for the visitor's locale.
    /// `jdk.httpserver` serves the management port.
    private static final String MODULES =
            "java.se,jdk.charsets,jdk.httpserver,jdk.localedata,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs";

    private final Project project;
    private final Path licenses;
    private final Progress progress = new Progress();

    /// Prepares archives that have the content of the folder `licenses` beside `LICENSE`.
    Distribution(Project project, Path licenses) {
        this.project = project;
        this.licenses = licenses;
    }

    /// Returns the modules of a runtime. `jdk.crypto.mscapi` reads the certificate store of Windows.
    static List<String> modules(boolean windows) {
        return List.of((MODULES + (windows ? ",jdk.crypto.mscapi" : "")).split(",", -1));
    }

    /// Replaces the content of a folder with the archives, and returns them, the portable one first.
    List<Path> create(Path folder, Optional<WindowsRuntime> windows) throws IOException {
        String name = "faultline-" + project.version();
        if (windows.isPresent()
                && Files.exists(folder)
                && windows.get().folder().startsWith(folder.toRealPath())) {
            throw new LauncherException(
                    "--windows-runtime: " + folder + " is replaced by the build. Move the runtime out of it.");
        }
        FileTrees.delete(folder);
        Path content = folder.resolve(name);
        copyFiles(content);
        progress.phase("Writing the portable zip");
        Path portable = zip(content, folder.resolve(name + ".zip"));
        progress.phase("Linking the Java runtime");
        run(
                Programs.jdkTool("jlink"),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "--add-modules",
                String.join(",", modules(Programs.WINDOWS)),
                "--no-header-files",
                "--no-man-pages",
                "--generate-cds-archive",
                "--output",
                content.resolve("runtime").toString());
        progress.phase("Writing the archive with the runtime");
        Path bundled = folder.resolve(name + "-" + platform() + (Programs.WINDOWS ? ".zip" : ".tar.gz"));
        if (Programs.WINDOWS) {
            zip(content, bundled);
        } else {
            run("tar", "-czf", bundled.toString(), "-C", folder.toString(), name);
        }
        var archives = new LinkedHashSet<>(List.of(portable, bundled));
        if (windows.isPresent()) {
            progress.phase("Writing the archive with the Windows runtime");
            Path runtime = windows.get().folder();
            FileTrees.delete(content.resolve("runtime"));
            for (Path file : FileTrees.files(runtime)) {
                copy(file, content.resolve("runtime").resolve(runtime.relativize(file)));
            }
            Path archive = folder.resolve(name + "-windows-" + windows.get().architecture() + ".zip");
            Files.deleteIfExists(archive);
            archives.add(zip(content, archive));
        }
        FileTrees.delete(content);
        return List.copyOf(archives);
    }

    private void copyFiles(Path content) throws IOException {
        copy(project.target("faultline.jar"), content.resolve("faultline.jar"));
        for (String name : List.of("faultline", "faultline.cmd", "LICENSE")) {
            copy(project.file(name), content.resolve(name));
        }
        content.resolve("faultline").toFile().setExecutable(true, false);
        for (Path file : FileTrees.files(project.file("src/dist"))) {
            copy(file, content.resolve(file.getFileName()));
        }
        for (Path file : FileTrees.files(licenses)) {
            copy(file, content.resolve(licenses.relativize(file)));
        }
        new ManualCopy(project, content.resolve("docs")).copy();
        for (String example : List.of("advise.yaml", "simulate.yaml")) {
            copy(project.file("src/test/resources/examples/" + example), content.resolve("examples/" + example));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.resolveSibling(""));
        Files.copy(from, to);
    }

    /// Marks the shell script as executable, also in a zip that is made on Windows.
    private static Path zip(Path content, Path archive) throws IOException {
        try (FileSystem zip =
                FileSystems.newFileSystem(archive, Map.of("create", true, "enablePosixFileAttributes", true))) {
            for (Path file : FileTrees.files(content)) {
                String name =
                        content.resolveSibling("").relativize(file).toString().replace('\\', '/');
                copy(file, zip.getPath("/" + name));
                Files.setPosixFilePermissions(
                        zip.getPath("/" + name),
                        PosixFilePermissions.fromString(file.endsWith("faultline") ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
        return archive;
    }

    private static String platform() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        String architecture = System.getProperty("os.arch");
        return (Programs.WINDOWS ? "windows" : system.startsWith("mac") ? "macos" : system) + "-"
                + (architecture.equals("amd64") || architecture.equals("x86_64") ? "x64" : architecture);
    }

    private void run(String... command) throws IOException {
        var result = Programs.capture(project.process(List.of(command)));
        if (!result.succeeded()) {
            throw new LauncherException(
                    command[0] + " failed:\n" + result.output().strip());
        }
    }
}
