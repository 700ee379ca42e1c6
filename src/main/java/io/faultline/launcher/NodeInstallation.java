package io.faultline.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Provides the Node version that Vaadin needs. On Linux and macOS, an older Node's npm can install it into `.node/`.
final class NodeInstallation {
    private static final int VERSION = 24;
    private static final String MISSING =
            "Rebuilding the bundle needs Node " + VERSION + ". Install it from https://nodejs.org, then try again.";

    private final Project project;

    NodeInstallation(Project project) {
        this.project = project;
    }

    /// Returns the major version of a Node program; 0 if it does not run.
    static int version(Path node) throws IOException {
        var result = Programs.capture(new ProcessBuilder(node.toString(), "--version"));
        var major = Pattern.compile("^v(\\d+)").matcher(result.output());
        return result.succeeded() && major.find() ? Integer.parseInt(major.group(1)) : 0;
    }

    /// Returns the `PATH` with the folder of this Node first.
    static String searchPathWith(Path node) {
        return node.getParent() + File.pathSeparator + System.getenv("PATH");
    }

    Path findOrInstall() throws IOException {
        Optional<Path> installed = Programs.find("node");
        if (installed.isPresent() && version(installed.get()) >= VERSION) {
            return installed.get();
        }
        Path node = project.file(".node/bin/node");
        if (!Files.isExecutable(node)) {
            install(node);
        }
        return node;
    }

    private void install(Path node) throws IOException {
        Optional<Path> npm = Programs.find("npm");
        if (npm.isEmpty() || Programs.WINDOWS) {
            throw new LauncherException(MISSING);
        }
        String name = "node-" + (System.getProperty("os.name").startsWith("Mac") ? "darwin" : "linux")
                + (System.getProperty("os.arch").equals("aarch64") ? "-arm64" : "-x64");
        System.err.println("Installing Node " + VERSION + " into .node/ ...");
        Path folder = project.file(".node");
        FileTrees.delete(folder);
        FileTrees.write(folder.resolve("package.json"), "{\"private\": true}\n");
        var install = List.of(
                npm.get().toString(),
                "install",
                "--prefix",
                ".node",
                "--no-package-lock",
                "--no-audit",
                "--no-fund",
                "--loglevel=error",
                name + "@" + VERSION,
                "npm@11");
        if (Programs.run(project.process(install)) != 0) {
            throw new LauncherException(MISSING);
        }
        // Vaadin accepts only the layout of an installed Node.
        Files.createDirectories(folder.resolve("bin"));
        Path modules = Files.move(
                folder.resolve("node_modules"),
                Files.createDirectories(folder.resolve("lib")).resolve("node_modules"));
        for (String tool : List.of("npm", "npx")) {
            Files.createSymbolicLink(
                    node.resolveSibling(tool), Path.of("../lib/node_modules/npm/bin/" + tool + "-cli.js"));
        }
        Files.move(modules.resolve(name + "/bin/node"), node);
    }
}
