package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.store.AssignmentTables;
import io.faultline.lab.Mode;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/// Reads the [ExamSchedule] of assignments.
@Component
public final class ExamSchedules {

    private final ExamTables tables;
    private final MakeUpTable makeUps;
    private final ServerHeartbeat heartbeat;
    private final AssignmentTables assignments;
    private final InstantSource clock;

    ExamSchedules(
            ExamTables tables,
            MakeUpTable makeUps,
            ServerHeartbeat heartbeat,
            AssignmentTables assignments,
            InstantSource clock) {
        this.tables = tables;
        this.makeUps = makeUps;
        this.heartbeat = heartbeat;
        this.assignments = assignments;
        this.clock = clock;
    }

    /// Returns the schedule for all learners. Only an exam needs queries.
    public ExamSchedule of(Assignment assignment) {
        return read(assignment, Optional.empty());
    }

    /// Returns a schedule that is complete for one learner only.
    public ExamSchedule of(Assignment assignment, PersonId learner) {
        return read(assignment, Optional.of(learner));
    }

    private ExamSchedule read(Assignment assignment, Optional<PersonId> learner) {
        Instant now = clock.instant();
        return read(assignment, learner, now, () -> heartbeat.downtime(now));
    }

    private ExamSchedule read(
            Assignment assignment, Optional<PersonId> learner, Instant now, Supplier<Stoppages> downtime) {
        if (assignment.mode() != Mode.EXAM) {
            return new ExamSchedule(
                    assignment,
                    Optional.empty(),
                    0,
                    Map.of(),
                    Map.of(),
                    List.of(),
                    MakeUpDates.NONE,
                    () -> Sittings.NONE,
                    new Stoppages(List.of()),
                    now);
        }
        List<Assignment> parts = assignments.partsOf(assignment);
        return new ExamSchedule(
                assignment,
                tables.settings(assignment).limitMinutes(),
                parts.stream()
                        .filter(part -> !part.id().equals(assignment.id()))
                        .mapToInt(part -> tables.settings(part).limitMinutes().orElse(0))
                        .sum(),
                tables.extraTime(assignment.classId()),
                tables.attemptLimits(assignment.id(), learner),
                tables.pauses(assignment.id()),
                makeUps.read(assignment),
                () -> assignment.isPartOfFinalExam() ? tables.sittings(parts, learner) : Sittings.NONE,
                downtime.get(),
                now);
    }

    /// Returns what the dates and limits allow in attempts now, with a few queries per assignment.
    public Map<AttemptId, AttemptAccess> accessTo(List<AssignedAttempt> attempts) {
        Instant now = clock.instant();
        Supplier<Stoppages> downtime = SingletonSupplier.of(() -> heartbeat.downtime(now));
        Map<AttemptId, AttemptAccess> access = new HashMap<>();
        attempts.stream()
                .collect(Collectors.groupingBy(AssignedAttempt::assignment))
                .forEach((id, group) -> assignments.findEvenIfRemoved(id).ifPresent(assignment -> {
                    var learner = Optional.of(group.getFirst().learner()).filter(_ -> group.size() == 1);
                    var schedule = read(assignment, learner, now, downtime);
                    var allowances = assignments.allowances(id).stream()
                            .collect(Collectors.toMap(Allowance::learner, Function.identity()));
                    for (AssignedAttempt attempt : group) {
                        var allowance = Optional.ofNullable(allowances.get(attempt.learner()));
                        access.put(attempt.id(), schedule.of(attempt, allowance).access());
                    }
                }));
        return access;
    }
}
