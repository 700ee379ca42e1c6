package io.faultline.ui.course.mine;

import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.lab.Mode;
import io.faultline.lab.course.CoursePlan;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Divides a learner's assignments into those to work on next and those that are only summarized.
///
/// Both lists are in the order of their due dates, and then in that of the course, a unit's lab before its incident.
record AssignmentAgenda(List<MyAssignment> next, List<MyAssignment> others, Set<AssignmentId> notDone, Instant now) {

    /// So few assignments are not summarized.
    private static final int FEW = 3;

    /// Two units with their incidents.
    private static final int MAX_DUE_NEXT = 4;

    /// In the order in which they are listed.
    private enum Stage {
        TO_DO("to do"),
        SUBMITTED("submitted"),
        UPCOMING("upcoming"),
        CLOSED("closed");

        private final String label;

        Stage(String label) {
            this.label = label;
        }
    }

    static AssignmentAgenda of(List<MyAssignment> assignments, CoursePlan course, Instant now) {
        return of(assignments, course, Set.of(), now);
    }

    /// Creates the agenda, in which submitted practice that did not pass is still to do.
    static AssignmentAgenda of(
            List<MyAssignment> assignments, CoursePlan course, Set<AssignmentId> notDone, Instant now) {
        List<MyAssignment> sorted = assignments.stream()
                .sorted(Comparator.comparing((MyAssignment one) -> stage(one, notDone, now))
                        .thenComparing(AssignmentAgenda::deadline)
                        .thenComparingInt(one -> position(one, course))
                        .thenComparingLong(one -> one.id().value()))
                .toList();
        List<MyAssignment> toDo = sorted.stream()
                .filter(one -> stage(one, notDone, now) == Stage.TO_DO)
                .toList();
        List<MyAssignment> next = sorted.size() <= FEW || toDo.isEmpty()
                ? sorted.stream().limit(FEW).toList()
                : dueNext(toDo, now);
        return new AssignmentAgenda(
                next, sorted.stream().filter(one -> !next.contains(one)).toList(), notDone, now);
    }

    /// Returns those that are open and not submitted yet, the one due first at the start.
    List<MyAssignment> toDo() {
        return Stream.concat(next.stream(), others.stream())
                .filter(one -> stage(one, notDone, now) == Stage.TO_DO)
                .sorted(Comparator.comparing(AssignmentAgenda::deadline))
                .toList();
    }

    /// Returns what is overdue or due on the next date. An open exam or an attempt in progress is never left out.
    private static List<MyAssignment> dueNext(List<MyAssignment> toDo, Instant now) {
        Instant nextDate = toDo.stream()
                .map(AssignmentAgenda::deadline)
                .filter(now::isBefore)
                .findFirst()
                .orElse(now);
        List<MyAssignment> next = new ArrayList<>();
        for (MyAssignment one : toDo) {
            boolean due = next.size() < MAX_DUE_NEXT && !deadline(one).isAfter(nextDate);
            if (due || one.mode() == Mode.EXAM || one.open().isPresent()) {
                next.add(one);
            }
        }
        return List.copyOf(next);
    }

    /// Summarizes the others, as in `13 more: 11 to do (next due Fri 15 Jan, 23:59), 2 submitted`.
    ///
    /// @param graded the assignments whose grade the learner can see
    String summary(LocalTimes times, Set<AssignmentId> graded) {
        Map<Stage, List<MyAssignment>> byStage = others.stream()
                .collect(Collectors.groupingBy(
                        one -> stage(one, notDone, now), () -> new EnumMap<>(Stage.class), Collectors.toList()));
        List<String> parts = new ArrayList<>();
        byStage.forEach((stage, all) -> {
            Optional<String> date = switch (stage) {
                case TO_DO ->
                    all.stream()
                            .flatMap(one -> one.dates().deadline().stream())
                            .filter(now::isBefore)
                            .findFirst()
                            .map(due -> "next due " + times.words(due, now));
                case UPCOMING ->
                    all.stream()
                            .map(one -> one.dates().opensAt())
                            .min(Comparator.naturalOrder())
                            .map(opens -> "next opens " + times.words(opens, now));
                case SUBMITTED, CLOSED -> Optional.empty();
            };
            parts.add(all.size()
                    + (byStage.size() == 1 ? " more " : " ")
                    + stage.label
                    + date.map(text -> " (" + text + ")").orElse(""));
        });
        long grades = others.stream().filter(one -> graded.contains(one.id())).count();
        return (parts.size() == 1 ? "" : others.size() + " more: ")
                + String.join(", ", parts)
                + (grades == 0 ? "" : " · " + Plural.of(grades, "grade") + " available");
    }

    private static Stage stage(MyAssignment one, Set<AssignmentId> notDone, Instant now) {
        if (MineState.isOver(one, now) || MineState.endedBecause(one).isPresent()) {
            return Stage.CLOSED;
        }
        if (now.isBefore(one.dates().opensAt())) {
            return Stage.UPCOMING;
        }
        return one.isUnfinished() || notDone.contains(one.id()) ? Stage.TO_DO : Stage.SUBMITTED;
    }

    private static Instant deadline(MyAssignment one) {
        return one.dates().deadline().orElse(Instant.MAX);
    }

    private static int position(MyAssignment one, CoursePlan course) {
        return course.unitOf(one.lab())
                .map(unit -> 2 * unit.number() + (unit.lab().equals(Optional.of(one.lab())) ? 0 : 1))
                .orElse(Integer.MAX_VALUE);
    }
}
