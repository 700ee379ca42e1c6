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
    private static final List<String> INPUTS = List.of("pom.xml", "src/main", "src/dist", "labs", "rules", "frontend");

    /// The JVM uses a cache only with jars that have the time they had during training, and copying changes it.
    private static final FileTime JAR_TIME = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));

    private final Project project;
    private final Path app;
    private final Progress progress = new Progress();

    AppBuild(Project project) {
        this.project = project;
        this.app = project.target("app");
    }

    /// Builds what is missing or outdated. If training fails, it warns, and the program starts without the cache.
    void prepare(StartupCache cache) throws IOException {
        Path ready = app.resolve(cache.label() + ".ready");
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
                var _ = lock(file)) {
            FileTime started = FileTime.from(Instant.now());
            String content = contentDigest();
            if (!FileTrees.readIfPresent(app.resolve("content")).equals(content)
                    || !FileTrees.readIfPresent(app.resolve("release")).equals(jdk)) {
                buildJar();
                progress.phase("Extracting the jar");
                extract(project, app);
                Files.writeString(app.resolve("release"), jdk);
                Files.writeString(app.resolve("content"), content);
            }
            setJarTimes(app);
            if (!Files.exists(ready)) {
                progress.phase("Training the startup cache for " + cache.label());
                cache.train(project, app)
                        .ifPresent(problem -> System.err.println(
                                "Warning: " + problem + " Faultline works without it, but starts more slowly."));
            }
            Files.writeString(ready, root);
            if (!contentDigest().equals(content)) {
                // A file was edited during the build. With the earlier time, the next start notices it.
                Files.setLastModifiedTime(ready, started);
            }
        }
    }

    private FileLock lock(FileChannel file) throws IOException {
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
        setJarTimes(folder);
    }

    private static void setJarTimes(Path folder) throws IOException {
        for (Path file : FileTrees.files(folder)) {
            if (file.toString().endsWith(".jar")
                    && !Files.getLastModifiedTime(file).equals(JAR_TIME)) {
                Files.setLastModifiedTime(file, JAR_TIME);
            }
        }
    }

    private String contentDigest() throws IOException {
        var lines = new StringBuilder();
        for (String input : INPUTS) {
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
