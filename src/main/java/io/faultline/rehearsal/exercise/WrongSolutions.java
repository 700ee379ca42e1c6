package io.faultline.rehearsal.exercise;

import io.faultline.blueprint.ScriptLine;
import io.faultline.rehearsal.SolutionTrials;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/// Derives wrong solutions from the reference solution, and plays each to find what it fails.
final class WrongSolutions {

    private static final int PER_KIND = 2;

    private final SolutionTrials trials;
    private final SequencedMap<String, String> files = new LinkedHashMap<>();

    private WrongSolutions(SolutionTrials trials) {
        this.trials = trials;
    }

    /// Returns the solution files by path. Looking, waiting and stopping early always fail, so there are at
    /// least three.
    static SequencedMap<String, String> derive(
            SolutionTrials trials,
            List<String> reference,
            List<SolutionTrials.Variation> variations,
            List<ExerciseConstraint> constraints) {
        var wrong = new WrongSolutions(trials);
        wrong.add("only-looks", List.of(List.of("Get-Command")));
        wrong.add("only-waits", List.of(List.of("+1h")));
        wrong.add(
                "incomplete",
                IntStream.range(0, reference.size())
                        .filter(i -> ScriptLine.of(reference.get(i)).hasCommand())
                        .mapToObj(i -> thenSettle(reference.subList(0, i), List.of()))
                        .toList()
                        .reversed());
        wrong.add(
                "careless",
                variations.stream()
                        .filter(variation -> !variation.accepted())
                        .map(SolutionTrials.Variation::script)
                        .toList());
        wrong.add(
                "outage",
                constraints.stream()
                        .filter(constraint -> !constraint.violation().isEmpty())
                        .map(constraint -> thenSettle(reference, constraint.violation()))
                        .toList());
        return wrong.files;
    }

    private void add(String kind, List<List<String>> scripts) {
        int added = 0;
        for (int i = 0; i < scripts.size() && added < PER_KIND; i++) {
            SolutionTrials.TrialResult result = trials.play(scripts.get(i));
            if (!result.lost().isEmpty() && result.errors().isEmpty()) {
                added++;
                files.put(
                        "solutions/wrong-" + kind + (added == 1 ? "" : "-" + added) + ".yaml",
                        "mustFail: [" + String.join(", ", result.lost()) + "]\nscript:\n"
                                + ExerciseFiles.script(scripts.get(i)).indent(2));
            }
        }
    }

    private static List<String> thenSettle(List<String> first, List<String> second) {
        List<String> script = new ArrayList<>(first);
        script.addAll(second);
        if (script.isEmpty() || !script.getLast().equals("settle")) {
            script.add("settle");
        }
        return script;
    }
}
