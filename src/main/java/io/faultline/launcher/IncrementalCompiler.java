package io.faultline.launcher;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compiles the changed files of a source tree. If more than their method bodies changed, it also compiles everything
/// that could depend on them.
///
/// @param tree      the source folder, relative to the project
/// @param libraries the class path without `classes`
record IncrementalCompiler(Project project, BuildState state, String tree, Path classes, String libraries) {

    /// Brings the classes up to date.
    ///
    /// @throws LauncherException with the compiler's errors; the next call tries the same files again
    void compile(Consumer<String> progress) throws IOException {
        compileChanges(progress);
        compileChanges(progress); // the files that the first pass invalidated
    }

    private void compileChanges(Consumer<String> progress) throws IOException {
        Map<String, String> changes = state.changes(tree);
        List<String> sources =
                changes.keySet().stream().filter(name -> name.endsWith(".java")).toList();
        List<String> existing = sources.stream()
                .filter(name -> Files.exists(project.file(name)))
                .toList();
        Path scratch = classes.resolveSibling("compiling");

        FileTrees.delete(scratch);

        if (!existing.isEmpty()) {
            progress.accept("Compiling "
                    + (existing.size() == 1 ? existing.getFirst() : existing.size() + " files of " + tree));
            javac(existing, scratch);
        }
        Map<Path, String> before = signatures(classes, sources);
        Map<Path, String> after = signatures(scratch, sources);
        state.invalidateDependents(
                Stream.concat(before.keySet().stream(), after.keySet().stream())
                        .filter(file -> !before.getOrDefault(file, "").equals(after.getOrDefault(file, "")))
                        .map(file -> file.toString().replaceFirst("[$.].*", "").replace(File.separatorChar, '.'))
                        .collect(Collectors.toSet()),
                tree.startsWith("src/test/") ? tree : "");
        boolean complete = changes.keySet().containsAll(state.changes(tree).keySet());
        for (Path file : before.keySet()) {
            Files.delete(classes.resolve(file));
        }
        move(after.keySet(), scratch, classes);
        state.markProcessed(changes);
        if (sources.size() > existing.size() || !complete) {
            // These were compiled against classes that are now deleted or outdated.
            state.markOutdated(existing);
        }
    }

    private void javac(List<String> sources, Path output) {
        var arguments = new ArrayList<>(
                List.of("-encoding", "UTF-8", "-g", "-parameters", "-proc:none", "-nowarn", "-implicit:none"));
        arguments.addAll(List.of("-d", output.toString(), "-classpath", classes + File.pathSeparator + libraries));
        sources.forEach(name -> arguments.add(project.file(name).toString()));
        var errors = new StringWriter();
        var writer = new PrintWriter(errors);
        if (ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, arguments.toArray(String[]::new)) != 0) {
            throw new LauncherException(errors.toString()
                    .replace(project.root() + File.separator, "")
                    .strip());
        }
    }

    /// Returns the signatures of the class files that were compiled from the sources, by their path in the folder.
    private Map<Path, String> signatures(Path folder, List<String> sources) throws IOException {
        Set<Path> wanted = sources.stream()
                .map(name -> folder.resolve(name.substring(tree.length() + 1)))
                .collect(Collectors.toSet());
        var found = new HashMap<Path, String>();
        for (Path directory : wanted.stream()
                .map(path -> path.resolveSibling(""))
                .distinct()
                .filter(Files::isDirectory)
                .toList()) {
            try (var files = Files.newDirectoryStream(directory, "*.class")) {
                for (Path file : files) {
                    var signature = ClassSignature.read(file);
                    if (wanted.contains(file.resolveSibling(signature.sourceFile()))) {
                        found.put(folder.relativize(file), signature.text());
                    }
                }
            }
        }
        return found;
    }

    private static void move(Set<Path> files, Path from, Path to) throws IOException {
        for (Path file : files) {
            Files.createDirectories(to.resolve(file).resolveSibling(""));
            Files.move(from.resolve(file), to.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
