package io.faultline.launcher;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Records which version of each input file an incremental build has processed.
final class BuildState {
    private static final String OUTDATED = "outdated";

    private final Project project;
    private final Path file;
    private final Map<String, String> versions = new TreeMap<>();

    BuildState(Project project, Path file) throws IOException {
        this.project = project;
        this.file = file;
        FileTrees.readIfPresent(file)
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(parts -> versions.put(parts[1], parts[0]));
    }

    /// Returns the current version (time and size) of each file in the inputs, by its path in the project. Leaves out
    /// the hidden and backup files of editors.
    static Map<String, String> scan(Project project, Collection<String> inputs) throws IOException {
        var found = new TreeMap<String, String>();
        for (String input : inputs) {
            Files.walkFileTree(project.file(input), new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
                    String name = project.nameOf(path);
                    if (!name.contains("/.") && !name.endsWith("~") && !FrontendBundle.isGenerated(name)) {
                        found.put(
                                name, attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS) + "/" + attributes.size());
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path path, IOException failure) throws IOException {
                    if (failure instanceof NoSuchFileException) {
                        return FileVisitResult.CONTINUE;
                    }
                    throw failure;
                }
            });
        }
        return found;
    }

    /// Returns the new, changed and invalidated files of an input with their versions, and deleted ones with an empty
    /// version.
    Map<String, String> changes(String input) throws IOException {
        Map<String, String> changes = scan(project, List.of(input));
        versions.forEach((name, version) -> {
            if ((name + "/").startsWith(input + "/") && !changes.remove(name, version)) {
                changes.putIfAbsent(name, "");
            }
        });
        return changes;
    }

    void markProcessed(Map<String, String> changes) throws IOException {
        if (!changes.isEmpty()) {
            versions.putAll(changes);
            versions.values().removeIf(String::isEmpty);
            save();
        }
    }

    void markOutdated(List<String> names) throws IOException {
        names.forEach(name -> versions.put(name, OUTDATED));
        save();
    }

    /// Invalidates each Java file and rule that names one of the classes, or a class that is invalidated in turn. For a
    /// central class, that is nearly everything.
    ///
    /// @param classes qualified names of top-level classes
    /// @param folder  only files whose path starts with this can depend on them
    void invalidateDependents(Set<String> classes, String folder) throws IOException {
        if (classes.isEmpty()) {
            return;
        }
        var usersByClass = new HashMap<String, List<String>>();
        var classByFile = new HashMap<String, String>();
        for (String name : versions.keySet()) {
            if (name.startsWith(folder) && (name.endsWith(".java") || name.endsWith(".drl"))) {
                var source = SourceReferences.of(FileTrees.readIfPresent(project.file(name)));
                classByFile.put(
                        name,
                        source.packageName() + "." + name.substring(name.lastIndexOf('/') + 1, name.lastIndexOf('.')));
                source.classes()
                        .forEach(type -> usersByClass
                                .computeIfAbsent(type, _ -> new ArrayList<>())
                                .add(name));
            }
        }
        var pending = new ArrayDeque<>(classes);
        while (!pending.isEmpty()) {
            for (String user : usersByClass.getOrDefault(pending.pop(), List.of())) {
                versions.put(user, OUTDATED);
                Optional.ofNullable(classByFile.remove(user)).ifPresent(pending::add);
            }
        }
        save();
    }

    private void save() throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        FileTrees.write(
                draft,
                versions.entrySet().stream()
                        .map(entry -> entry.getValue() + " " + entry.getKey())
                        .collect(Collectors.joining("\n")));
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
