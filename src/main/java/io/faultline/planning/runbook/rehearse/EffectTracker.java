package io.faultline.planning.runbook.rehearse;

import io.faultline.fabric.state.FabricState;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Follows a rehearsal, and notes the expected effects as they occur.
final class EffectTracker {

    private record PendingEffect(ScriptId script, ExpectedEffect effect) {}

    private final List<ScriptId> scripts;
    private final Map<List<String>, Deque<PendingEffect>> queues = new LinkedHashMap<>();
    private final Set<ScriptId> begun = new HashSet<>();
    private final boolean checksOnly;

    EffectTracker(Map<ScriptId, List<ExpectedEffect>> effects, FabricState start) {
        scripts = List.copyOf(effects.keySet());
        effects.forEach((script, own) -> own.forEach(effect ->
                queues.computeIfAbsent(effect.key(), _ -> new ArrayDeque<>()).add(new PendingEffect(script, effect))));
        match(StateTransition.unchanged(start));
        // What is true from the start is not required, but is no progress either.
        begun.clear();
        checksOnly = queues.isEmpty();
    }

    /// Returns whether the procedure changes nothing.
    boolean checksOnly() {
        return checksOnly;
    }

    /// Most instants are replication cycles. Only a restart or a move can be undone without another command, so
    /// all other effects are still there when the next command comes.
    void accept(StateTransition transition) {
        FabricState before = transition.before();
        FabricState after = transition.after();
        if (transition.command() != null) {
            match(StateTransition.unchanged(before));
            match(transition);
        } else if (!before.hosts().equals(after.hosts()) || !before.migrations().equals(after.migrations())) {
            match(transition);
        }
    }

    private void match(StateTransition transition) {
        for (Deque<PendingEffect> queue : queues.values()) {
            while (!queue.isEmpty() && queue.getFirst().effect().reached().test(transition)) {
                begun.add(queue.removeFirst().script());
            }
        }
        queues.values().removeIf(Deque::isEmpty);
    }

    RehearsalProgress progress(FabricState now) {
        match(StateTransition.unchanged(now));
        Map<ScriptId, String> missing = new LinkedHashMap<>();
        for (ScriptId script : scripts) {
            String text = ExpectedEffect.describeMissing(queues.values().stream()
                    .map(Deque::getFirst)
                    .filter(due -> due.script().equals(script))
                    .map(PendingEffect::effect));
            if (!text.isEmpty()) {
                missing.put(script, text);
            }
        }
        Map<ScriptId, ScriptId> blocked = new HashMap<>();
        queues.values()
                .forEach(queue -> queue.forEach(later ->
                        blocked.putIfAbsent(later.script(), queue.getFirst().script())));
        Set<ScriptId> done = new HashSet<>(begun);
        done.removeAll(blocked.keySet());
        blocked.keySet().removeAll(missing.keySet());
        return new RehearsalProgress(done, missing, blocked);
    }
}
