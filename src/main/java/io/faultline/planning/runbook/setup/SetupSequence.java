package io.faultline.planning.runbook.setup;

import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.runbook.StepPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Collects setup steps in any order, and returns each after the steps of its [ChangeKind#prerequisites()].
final class SetupSequence {
    private final NavigableMap<ChangeKind, List<StepPlan>> steps = new TreeMap<>();

    void add(ChangeKind kind, StepPlan step) {
        add(kind, List.of(step));
    }

    void add(ChangeKind kind, List<StepPlan> more) {
        steps.computeIfAbsent(kind, _ -> new ArrayList<>()).addAll(more);
    }

    /// Adds steps before the others of their kind.
    void addFirst(ChangeKind kind, List<StepPlan> more) {
        steps.computeIfAbsent(kind, _ -> new ArrayList<>()).addAll(0, more);
    }

    boolean has(ChangeKind kind) {
        return !steps.getOrDefault(kind, List.of()).isEmpty();
    }

    /// Removes and returns the steps up to and including a kind.
    List<StepPlan> takeThrough(ChangeKind last) {
        Map<ChangeKind, List<StepPlan>> due = steps.headMap(last, true);
        List<StepPlan> taken = due.values().stream().flatMap(List::stream).toList();
        due.clear();
        return taken;
    }
}
