package io.faultline.ui.course.mine;

import io.faultline.course.assignments.MyAssignment;
import java.time.Instant;
import java.util.Comparator;

/// In which order a learner wants to see what they have been given.
final class MineOrder {

    private MineOrder() {}

    /// Open ones come first, the one that is due next before the others; then those to come, then the closed ones.
    static Comparator<MyAssignment> nextFirst(Instant now) {
        return Comparator.comparing((MyAssignment given) -> rank(given, now))
                .thenComparing(given -> !isToDo(given, now))
                .thenComparing(given ->
                        given.dates().dueAt().or(() -> given.dates().closesAt()).orElse(Instant.MAX))
                .thenComparing(MyAssignment::title);
    }

    /// Returns whether an open assignment is not started yet, or has an attempt in progress.
    static boolean isToDo(MyAssignment given, Instant now) {
        return rank(given, now) == 0 && (given.tried().isEmpty() || given.open().isPresent());
    }

    private static int rank(MyAssignment given, Instant now) {
        if (given.dates().isClosed(now) || MineState.endedBecause(given).isPresent()) {
            return 2;
        }
        return given.dates().isOpen(now) ? 0 : 1;
    }
}
