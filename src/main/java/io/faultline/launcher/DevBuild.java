package io.faultline.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/// Keeps the classes of `dev`, `screens` and `test NAME` up to date in `target/dev`, which no other command reads.
///
/// Maven builds it at first, and again when a file changes that only Maven can process.
final class DevBuild {
    /// The build directory, relative to the project. ArchUnit recognizes tests by the path `target/test-classes`.
    static final String FOLDER = "target/dev/target";

    private static final String SOURCES = "src/main/java";
    private static final List<String> MAVEN_INPUTS = List.of("pom.xml", "src/main/antlr4", "src/main/bundles");

    /// Each resource folder of `pom.xml` that a server reads, with its place among the classes.
    private static final Map<String, String> RESOURCES =
            Map.of("src/main/resources", "", "src/docs", "docs", "labs", "labs", "rules", "rules");

    /// Everything that the server is built from.
    static final List<String> INPUTS = List.of("pom.xml", "src/main", "src/docs", "labs", "rules");

    private final Project project;
    private final Progress progress;
    private final Path folder;
    private final Path classes;

    DevBuild(Project project, Progress progress) {
        this.project = project;
        this.progress = progress;
        folder = project.file(FOLDER);
        classes = folder.resolve("classes");
    }

    /// Returns the `@argfile` with the class path of the program.
    Path classPathOptions() {
        return folder.resolve("class-path.options");
    }

    /// Builds what has changed.
    ///
    /// @throws LauncherException with the errors of the compiler, the rules or Maven
    void update(boolean withTests) throws IOException {
        try (var lock = FileChannel.open(
                project.target("dev-build.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            AppBuild.lock(lock, progress);
            buildWithMavenIfNeeded();
            var state = new BuildState(project, folder.resolve("state.txt"));
            updateProgram(state);
            if (withTests) {
                Path testClasses = folder.resolve("test-classes");
                String libraries =
                        classes + File.pathSeparator + Files.readString(folder.resolve("test-class-path.txt"));
                new IncrementalCompiler(project, state, "src/test/java", testClasses, libraries)
                        .compile(progress::phase);
                state.markProcessed(copyChanges(state, "src/test/resources", testClasses));
            }
        }
    }

    private void buildWithMavenIfNeeded() throws IOException {
        String key = project.root() + "\n" + Runtime.version() + "\n" + AppBuild.contentDigest(project, MAVEN_INPUTS);
        if (FileTrees.readIfPresent(folder.resolve("built")).equals(key)) {
            return;
        }
        if (!new FrontendBundle(project).isFresh()) {
            throw new LauncherException(FrontendBundle.STALE);
        }
        progress.phase("Building everything in " + FOLDER + ". Later builds compile only what has changed.");
        FileTrees.delete(folder);
        Map<String, String> versions = BuildState.scan(project, INPUTS);
        var maven = new Maven(project);
        maven.build(
                List.of(
                        "process-classes",
                        "dependency:build-classpath@class-path",
                        "dependency:build-classpath@test-class-path",
                        "-Dfaultline.target=" + FOLDER),
                "dev-build.log",
                line -> maven.report(line, progress));
        // Vaadin's plugin deletes this file when Maven ends.
        FileTrees.write(
                classes.resolve("META-INF/VAADIN/config/flow-build-info.json"),
                "{\"productionMode\": true, \"react.enable\": false}");
        Programs.writeArguments(classPathOptions(), List.of("-cp", classes + File.pathSeparator + libraries()));
        new BuildState(project, folder.resolve("state.txt")).markProcessed(versions);
        Files.writeString(folder.resolve("built"), key);
    }

    private void updateProgram(BuildState state) throws IOException {
        Path index = classes.resolve("META-INF/faultline-components.txt");
        if (!state.changes(SOURCES).isEmpty()) {
            Files.deleteIfExists(index);
            new IncrementalCompiler(project, state, SOURCES, classes, libraries()).compile(progress::phase);
        }
        if (!Files.exists(index)) {
            runBuildStep("io.faultline.ComponentIndex");
        }
        for (var resource : RESOURCES.entrySet()) {
            Map<String, String> changes = copyChanges(state, resource.getKey(), classes.resolve(resource.getValue()));
            if (resource.getKey().equals("rules") && !changes.isEmpty()) {
                progress.phase("Compiling the rules");
                runBuildStep("io.faultline.advisor.library.RulePrecompiler");
            }
            state.markProcessed(changes);
        }
    }

    private Map<String, String> copyChanges(BuildState state, String source, Path target) throws IOException {
        Map<String, String> changes = state.changes(source);
        if (changes.size() == 1) {
            progress.phase("Updating " + changes.keySet().iterator().next());
        }
        for (String name : changes.keySet()) {
            Path copy = target.resolve(name.substring(source.length() + 1));
            Files.deleteIfExists(copy);
            if (Files.exists(project.file(name))) {
                Files.createDirectories(copy.resolveSibling(""));
                Files.copy(project.file(name), copy);
            }
        }
        return changes;
    }

    private void runBuildStep(String mainClass) throws IOException {
        var result = Programs.capture(project.process(List.of(
                Programs.jdkTool("java"),
                "@src/dist/cli.options",
                "-Xms512m",
                "@" + classPathOptions(),
                mainClass,
                classes.toString())));
        if (!result.succeeded()) {
            throw new LauncherException(result.output()
                    .replaceFirst("(?s).*Exception in thread \"main\" (\\S+ProblemException: )?", "")
                    .replaceAll("\n\t.*", "")
                    .strip());
        }
    }

    private String libraries() throws IOException {
        return Files.readString(folder.resolve("class-path.txt"));
    }
}
