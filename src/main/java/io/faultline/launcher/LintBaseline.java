package io.faultline.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Tells new source files from those that `.lint/baseline.txt` exempts from the linters.
///
/// A listed file that is missing has been moved if an unlisted file in the same source tree has its name. The nearest
/// such file takes its place. If more files than entries are equally near, all of them count as new.
final class LintBaseline {
    private static final List<String> TREES = List.of("src/main/java", "src/test/java", "frontend");

    private LintBaseline() {}

    /// Returns the sorted paths of the new Java and TypeScript files, relative to the project.
    static List<String> newFiles(Project project) throws IOException {
        var missing = new TreeSet<String>();
        var retired = new TreeSet<String>();
        for (String line : Files.readAllLines(project.file(".lint/baseline.txt"))) {
            (line.startsWith("#") ? retired : missing).add(line.replaceFirst("^# *", ""));
        }
        var result = new TreeSet<String>();
        var unlisted = new TreeSet<String>();
        for (String tree : TREES) {
            for (Path file : FileTrees.files(project.file(tree))) {
                String name = project.nameOf(file);
                if (name.matches(".*\\.(java|tsx?)") && !FrontendBundle.isGenerated(name) && !missing.remove(name)) {
                    (retired.contains(name) ? result : unlisted).add(name);
                }
            }
        }
        int deepest =
                unlisted.stream().mapToInt(name -> parts(name).size()).max().orElse(0);
        for (int depth = deepest; depth >= 0; depth--) {
            matchMoves(missing, unlisted, depth);
        }
        result.addAll(unlisted);
        return List.copyOf(result);
    }

    private static void matchMoves(Set<String> missing, Set<String> unlisted, int depth) {
        Map<String, List<String>> entriesByKey = group(missing, depth);
        group(unlisted, depth).forEach((key, files) -> {
            List<String> entries = entriesByKey.getOrDefault(key, List.of());
            if (files.size() <= entries.size()) {
                files.forEach(unlisted::remove);
            }
            entries.stream().limit(files.size()).forEach(missing::remove);
        });
    }

    private static Map<String, List<String>> group(Set<String> names, int depth) {
        return names.stream()
                .filter(name -> parts(name).size() > depth)
                .collect(Collectors.groupingBy(name -> key(parts(name), depth)));
    }

    /// Files with equal keys share their source tree, their name and their first `depth` folders.
    private static String key(List<String> parts, int depth) {
        String tree = parts.getFirst().equals("src") ? parts.get(1) : parts.getFirst();
        String packageName = parts.getLast().equals("package-info.java") ? parts.get(parts.size() - 2) : "";
        return String.join(":", tree, parts.getLast(), packageName, String.join("/", parts.subList(0, depth)));
    }

    private static List<String> parts(String name) {
        return List.of(name.split("/", -1));
    }
}
