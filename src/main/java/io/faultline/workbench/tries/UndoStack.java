package io.faultline.workbench.tries;

import io.faultline.console.SavedVariables;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.model.Written;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// What Undo can return to in one try.
///
/// @param points oldest first
/// @param variables those of the console at the latest points, by the number of the point; they are not stored
/// @param lastNumber the highest number that a stored point has, even if Undo cannot return to it
@NullMarked
public record UndoStack(List<UndoPoint> points, Map<Long, SavedVariables> variables, long lastNumber) {
    public static final UndoStack EMPTY = new UndoStack(List.of(), Map.of(), 0);

    public UndoStack {
        points = List.copyOf(points);
        variables = Map.copyOf(variables);
    }

    /// Returns the stored points since the last simulator update of a journal.
    public static UndoStack of(List<UndoPoint> stored, Written journal) {
        return new UndoStack(
                        stored,
                        Map.of(),
                        stored.isEmpty() ? 0 : stored.getLast().number())
                .filter(point -> journal.last()
                        .filter(update -> point.lines() < update.leftLine()
                                || update.leftAt().isAfter(point.at()))
                        .isEmpty());
    }

    public UndoStack filter(Predicate<UndoPoint> kept) {
        return new UndoStack(points.stream().filter(kept).toList(), variables, lastNumber);
    }

    /// Returns what is left after an undo to one of its points.
    public UndoStack before(UndoPoint undone) {
        Map<Long, SavedVariables> kept = new HashMap<>(variables);
        kept.keySet().removeIf(number -> number >= undone.number());
        return new UndoStack(points.subList(0, points.indexOf(undone)), kept, lastNumber);
    }

    public Optional<SavedVariables> variablesAt(UndoPoint point) {
        return Optional.ofNullable(variables.get(point.number()));
    }
}
