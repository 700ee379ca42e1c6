package io.faultline.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// A checkout of Faultline.
record Project(Path root) {
    Project {
        root = root.toAbsolutePath().normalize();
    }

    Path file(String name) {
        return root.resolve(name);
    }

    Path target(String name) {
        return root.resolve("target").resolve(name);
    }

    /// Returns the path relative to the root, with forward slashes on every platform.
    String nameOf(Path file) {
        return root.relativize(file).toString().replace(root.getFileSystem().getSeparator(), "/");
    }

    /// Returns a process in the root folder, with the JDK of the launcher as its `JAVA_HOME`.
    ProcessBuilder process(List<String> command) {
        var builder = new ProcessBuilder(command).directory(root.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }

    String version() throws IOException {
        var version = Pattern.compile("<artifactId>faultline</artifactId>\\s*<version>([^<]+)")
                .matcher(Files.readString(file("pom.xml")));
        return version.find() ? version.group(1) : "unknown";
    }

    /// Returns the short commit id, followed by `-modified` if tracked files differ from it; `unknown` without Git.
    String commit() throws IOException {
        if (!Files.exists(file(".git")) || Programs.find("git").isEmpty()) {
            return "unknown";
        }
        var result = Programs.capture(
                process(List.of("git", "describe", "--always", "--abbrev=8", "--long", "--dirty=-modified")));
        var id = Pattern.compile("([0-9a-f]{8,}(-modified)?)$")
                .matcher(result.output().strip());
        return result.succeeded() && id.find() ? id.group(1) : "unknown";
    }
}
