package io.faultline.launcher;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;

/// Keeps `target/app` up to date: the extracted jar and its startup caches.
final class AppBuild {
    /// What the build reads. `./faultline` has the same list.
    private static final List<String> INPUTS =
            List.of("pom.xml", "src/main", "src/dist", "src/docs", "src/deploy", "labs", "rules", "frontend");

    private final Project project;
    private final Path app;
    private final Progress progress = new Progress();

    AppBuild(Project project) {
        this.project = project;
        this.app = project.target("app");
    }

    /// Builds the program, and trains the cache of a command that has never been tried. If that fails, it warns, and
    /// the
    /// command starts without the cache.
    void prepare(StartupCache cache) throws IOException {
        build();
        if (!Files.exists(new CacheFolder(app).file(cache, ".log"))) {
            try {
                new CacheTrainer(project.root(), app)
                        .train(List.of(cache), CacheTrainer.Mode.BACKGROUND, progress::phase);
            } catch (IOException failure) {
                System.err.println("Warning: no startup cache: " + failure.getMessage()
                        + ". Faultline works without it, but starts more slowly.");
            }
        }
    }

    /// Builds and extracts the jar if it is missing or outdated.
    void build() throws IOException {
        Path ready = app.resolve("built");
        String root = System.getProperty("faultline.home", project.root().toString()) + "\n";
        String jdk = Files.readString(Path.of(System.getProperty("java.home"), "release"));
        if (FileTrees.readIfPresent(ready).equals(root)
                && FileTrees.readIfPresent(app.resolve("release")).equals(jdk)
                && FileTrees.isUpToDate(
                        ready, INPUTS.stream().map(project::file).toList())) {
            return;
        }
        try (var file = FileChannel.open(
                        project.target("build.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = lock(file, progress)) {
            FileTime started = FileTime.from(Instant.now());
            String content = contentDigest(project, INPUTS);
            if (!FileTrees.readIfPresent(app.resolve("content")).equals(content)
                    || !FileTrees.readIfPresent(app.resolve("release")).equals(jdk)) {
                buildJar();
                progress.phase("Extracting the jar");
                extract(project, app);
                Files.writeString(app.resolve("release"), jdk);
                Files.writeString(app.resolve("content"), content);
            }
            new CacheFolder(app).resetJarTimes();
            Files.writeString(ready, root);
            if (!contentDigest(project, INPUTS).equals(content)) {
                // A file was edited during the build. With the earlier time, the next start notices it.
                Files.setLastModifiedTime(ready, started);
            }
        }
    }

    /// Locks a file until its channel is closed.
    static FileLock lock(FileChannel file, Progress progress) throws IOException {
        FileLock lock = file.tryLock();
        if (lock != null) {
            return lock;
        }
        progress.phase("Waiting for another build of this folder");
        return file.lock();
    }

    void buildJar() throws IOException {
        if (!new FrontendBundle(project).isFresh()) {
            throw new LauncherException(FrontendBundle.STALE);
        }
        progress.phase("Building Faultline. The first build also downloads Maven and the libraries.");
        new Maven(project).buildJar(progress);
    }

    /// Extracts `target/faultline.jar` into a folder, which it replaces.
    static void extract(Project project, Path folder) throws IOException {
        try {
            Files.deleteIfExists(folder.resolve("content"));
            FileTrees.delete(folder);
        } catch (FileSystemException inUse) {
            throw new LauncherException("Cannot replace " + inUse.getFile()
                    + ".\nStop the Faultline server that runs from this folder, then try again.");
        }
        var result = Programs.capture(project.process(List.of(
                Programs.jdkTool("java"),
                "-XX:TieredStopAtLevel=1",
                "-Djarmode=tools",
                "-jar",
                "target/faultline.jar",
                "extract",
                "--destination",
                folder.toString())));
        if (!result.succeeded()) {
            throw new LauncherException("Cannot extract target/faultline.jar:\n" + result.output());
        }
        new CacheFolder(folder).markExtracted();
    }

    static String contentDigest(Project project, List<String> inputs) throws IOException {
        var lines = new StringBuilder();
        for (String input : inputs) {
            for (Path file : FileTrees.files(project.file(input))) {
                String name = project.nameOf(file);
                if (!FrontendBundle.isGenerated(name)) {
                    lines.append(name)
                            .append(' ')
                            .append(FileTrees.digest(file))
                            .append('\n');
                }
            }
        }
        return FileTrees.digest(lines.toString());
    }
}
