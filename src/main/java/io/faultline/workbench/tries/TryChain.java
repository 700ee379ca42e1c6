package io.faultline.workbench.tries;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptTry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// All stored tries of an attempt, including those that Undo has hidden.
///
/// @param first the ID with which the attempt was opened
/// @param later in order
public record TryChain(AttemptId first, List<TryOrigin> later) {

    public AttemptId current() {
        return later.isEmpty() ? first : later.getLast().id();
    }

    public long undoCount() {
        return later.stream().filter(TryOrigin::isUndo).count();
    }

    /// Returns the tries that users see, in order.
    public List<AttemptTry> visible() {
        List<AttemptTry> tries = new ArrayList<>(List.of(new AttemptTry(first, 1, 0, SimTime.ZERO)));
        Map<AttemptId, Integer> numbers = new HashMap<>(Map.of(first, 1));
        for (TryOrigin origin : later) {
            if (origin.isUndo()) {
                AttemptTry undone = tries.removeLast();
                SimTime shared =
                        undone.branchedAt().isAfter(origin.branchedAt()) ? origin.branchedAt() : undone.branchedAt();
                tries.add(new AttemptTry(origin.id(), undone.number(), undone.source(), shared));
            } else {
                tries.add(new AttemptTry(
                        origin.id(), tries.size() + 1, numbers.getOrDefault(origin.source(), 1), origin.branchedAt()));
            }
            numbers.put(origin.id(), tries.size());
        }
        return List.copyOf(tries);
    }

    /// Returns the visible try that stands for a stored one.
    public AttemptId visibleFor(AttemptId id) {
        AttemptId shown = id;
        for (TryOrigin origin : later) {
            if (origin.isUndo() && origin.source().equals(shown)) {
                shown = origin.id();
            }
        }
        return shown;
    }
}
