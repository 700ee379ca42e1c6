package io.faultline.rehearsal;

import io.faultline.lab.reader.LabFolder;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// What was found in one lab so far. The same thing on another seed is told once.
final class Findings {
    private final LabFolder folder;
    private final List<Finding> found = new ArrayList<>();
    private final Set<List<Object>> told = new HashSet<>();
    private final Map<List<String>, SharedCause> causes = new HashMap<>();

    /// A finding that stands for several files; `index` is its place in `found`.
    private record SharedCause(int index, Problem first, Set<String> otherFiles) {}

    Findings(LabFolder folder) {
        this.folder = folder;
    }

    List<Finding> all() {
        return List.copyOf(found);
    }

    /// There is nothing but warnings.
    boolean isSound() {
        return found.stream().allMatch(Finding::isWarning);
    }

    /// @param path of a file in the lab's folder
    void add(String code, String path, int line, String value, String message, String maybe) {
        add(code, new Problem(folder.named(path), line, value, message, maybe));
    }

    void add(String code, Problem problem) {
        if (told.add(List.of(code, problem.file(), problem.line(), problem.value()))) {
            found.add(new Finding(code, problem));
        }
    }

    /// Reports a cause at the first file that shows it, and names the other files in that finding.
    void addOnce(String code, String cause, Problem problem) {
        SharedCause shared =
                causes.putIfAbsent(List.of(code, cause), new SharedCause(found.size(), problem, new TreeSet<>()));
        if (shared == null) {
            found.add(new Finding(code, problem));
        } else if (!shared.first().file().equals(problem.file())) {
            shared.otherFiles().add(problem.file().substring(problem.file().lastIndexOf('/') + 1));
            String others = " This also applies to " + String.join(", ", shared.otherFiles()) + ".";
            found.set(
                    shared.index(),
                    new Finding(code, shared.first().maybe((shared.first().maybe() + others).strip())));
        }
    }

    /// Returns the values that the findings with this code are about.
    List<String> valuesOf(String code) {
        return found.stream()
                .filter(finding -> finding.code().equals(code))
                .map(finding -> finding.problem().value())
                .toList();
    }

    void unreadable(ProblemException problems) {
        problems.problems().forEach(problem -> {
            if (told.add(List.of("L001", problem.file(), problem.line(), problem.value()))) {
                addOnce("L001", problem.message() + problem.value(), problem);
            }
        });
    }
}
