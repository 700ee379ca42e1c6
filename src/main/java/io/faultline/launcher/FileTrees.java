package io.faultline.launcher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/// Lists, compares, hashes and deletes folders with their content.
final class FileTrees {
    private FileTrees() {}

    /// Returns the regular files in a folder and below it, or the file itself; none if it does not exist.
    static List<Path> files(Path root) throws IOException {
        if (!Files.exists(root)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.find(root, Integer.MAX_VALUE, (_, attributes) -> attributes.isRegularFile())) {
            return paths.sorted().toList();
        }
    }

    /// Returns whether `result` exists and nothing in the inputs is newer. Folders count, because a deletion changes
    /// only their time.
    static boolean isUpToDate(Path result, List<Path> inputs) throws IOException {
        if (!Files.exists(result)) {
            return false;
        }
        FileTime time = Files.getLastModifiedTime(result);
        for (Path input : inputs) {
            try (Stream<Path> newer = Files.find(
                    input,
                    Integer.MAX_VALUE,
                    (_, attributes) -> attributes.lastModifiedTime().compareTo(time) > 0)) {
                if (newer.findAny().isPresent()) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Returns the text of a file, or an empty string if it does not exist.
    static String readIfPresent(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "";
    }

    static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }

    /// Returns the SHA-256 of a file, with CRLF read as LF.
    static String digest(Path file) throws IOException {
        return digest(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).replace("\r\n", "\n"));
    }

    static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every JDK has SHA-256", impossible);
        }
    }

    static void delete(Path root) throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                if (Programs.WINDOWS) {
                    path.toFile().setWritable(true); // The JVM writes its caches read-only.
                }
                Files.delete(path);
            }
        }
    }
}
