package io.faultline.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.util.FileSystemUtils;

/// A temporary folder, readable only by its owner, in which a database is prepared before it is renamed into place.
record ScratchFolder(DataFolder folder) implements AutoCloseable {
    private static final String PREFIX = "making-";

    /// Creates one inside `parent`, which is on the same disk as the final file.
    static ScratchFolder in(Path parent) throws IOException {
        return new ScratchFolder(new DataFolder(OwnerOnly.createFolder(Files.createTempDirectory(parent, PREFIX))));
    }

    /// Deletes the folders that a killed process left in `parent`.
    static void deleteLeftovers(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return;
        }
        try (var folders = Files.newDirectoryStream(parent, PREFIX + "[0-9]*")) {
            for (Path folder : folders) {
                if (Files.isDirectory(folder) && DataFolder.hasOnlyOwnFiles(folder)) {
                    FileSystemUtils.deleteRecursively(folder);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        FileSystemUtils.deleteRecursively(folder.path());
    }
}
