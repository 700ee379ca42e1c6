package io.faultline.database;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.h2.message.DbException;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FileUtils;
import org.jspecify.annotations.Nullable;

/// Lets H2 use a Jimfs file system, whose files it names by their URI.
public final class JimfsPath extends FilePath {

    private interface FileCall<T> {
        T on(Path path) throws IOException;
    }

    /// Returns a new file system with Windows paths and access control lists, and a disk of the given size.
    public static FileSystem windows(long bytes) {
        FilePath.register(new JimfsPath());
        return com.google.common.jimfs.Jimfs.newFileSystem(com.google.common.jimfs.Configuration.windows().toBuilder()
                .setRoots("C:\\", "D:\\")
                .setAttributeViews("basic", "owner", "dos", "acl")
                .setMaxSize(bytes)
                .build());
    }

    private <T> T call(FileCall<T> call) {
        try {
            return call.on(path());
        } catch (IOException failure) {
            throw DbException.convertIOException(failure, name);
        }
    }

    private Path path() {
        return Path.of(URI.create(name));
    }

    @Override
    public String getScheme() {
        return "jimfs";
    }

    @Override
    public FilePath getPath(String uri) {
        var result = new JimfsPath();
        result.name = uri;
        return result;
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        return FileChannel.open(path(), FileUtils.modeToOptions(mode));
    }

    @Override
    public long size() {
        return exists() ? call(Files::size) : 0;
    }

    @Override
    public void moveTo(FilePath target, boolean atomic) {
        var _ = call(path -> Files.move(path, ((JimfsPath) target).path(), StandardCopyOption.REPLACE_EXISTING));
    }

    @Override
    public boolean createFile() {
        return !exists() && Files.exists(call(Files::createFile));
    }

    @Override
    public boolean exists() {
        return Files.exists(path());
    }

    @Override
    public void delete() {
        var _ = call(Files::deleteIfExists);
    }

    @Override
    public List<FilePath> newDirectoryStream() {
        return call(path -> {
            try (var files = Files.list(path)) {
                return files.map(file -> getPath(file.toUri().toString()))
                        .collect(java.util.stream.Collectors.toCollection(ArrayList::new));
            }
        });
    }

    @Override
    public FilePath toRealPath() {
        return this;
    }

    @Override
    public @Nullable FilePath getParent() {
        Path parent = path().getParent();
        return parent == null ? null : getPath(parent.toUri().toString());
    }

    @Override
    public boolean isDirectory() {
        return Files.isDirectory(path());
    }

    @Override
    public boolean isRegularFile() {
        return Files.isRegularFile(path());
    }

    @Override
    public boolean isAbsolute() {
        return true;
    }

    @Override
    public long lastModified() {
        return call(Files::getLastModifiedTime).toMillis();
    }

    @Override
    public boolean canWrite() {
        return true;
    }

    @Override
    public void createDirectory() {
        var _ = call(Files::createDirectories);
    }

    @Override
    public boolean setReadOnly() {
        return false;
    }
}
