package io.faultline.course.exams;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.LearnerOrder;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.workbench.model.AttemptAccess;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/// Finds the running attempts that a change of their deadline would end. It changes nothing.
@Service
public class RunningAttempts {
    /// An attempt that is cut to less than this has lost even its first warning, and so counts as ended.
    private static final Duration SHORTEST_NOTICE = Duration.ofMinutes(5);

    /// The deadlines of an attempt after a change.
    private interface Change {
        LearnerTiming apply(ExamSchedule schedule, AssignedAttempt attempt, Optional<Allowance> allowance);
    }

    private final Teaching teaching;
    private final ExamSchedules schedules;
    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final ClassRoll roll;
    private final InstantSource clock;

    RunningAttempts(
            Teaching teaching,
            ExamSchedules schedules,
            AssignmentTables assignments,
            AssignedAttempts attempts,
            ClassRoll roll,
            InstantSource clock) {
        this.teaching = teaching;
        this.schedules = schedules;
        this.assignments = assignments;
        this.attempts = attempts;
        this.roll = roll;
        this.clock = clock;
    }

    /// Returns the attempts that these settings of an assignment, or of one part of a final exam, would end.
    @ForInstructors
    public List<EndingAttempt> endedBySettings(
            AssignmentId id, Dates dates, LateRule late, Optional<Integer> limitMinutes) {
        return findEnded(
                teaching.own(id, ClassPermission.MANAGE).assignment(),
                (schedule, attempt, allowance) -> schedule.withSettings(attempt, allowance, dates, late, limitMinutes));
    }

    /// Returns the attempts that would end if these learners had this extension instead of their current one.
    ///
    /// @param minutes 0 for no extension
    @ForInstructors
    public List<EndingAttempt> endedByExtension(AssignmentId id, Set<PersonId> learners, int minutes) {
        return findEndedInParts(
                id,
                (schedule, attempt, allowance) -> schedule.of(
                        attempt,
                        learners.contains(attempt.learner())
                                ? Optional.of(new Allowance(attempt.learner(), minutes, Optional.empty(), ""))
                                : allowance));
    }

    /// Returns the attempts at any exam of a class that would end if these learners had this extra time.
    @ForInstructors
    public List<EndingAttempt> endedByExtraTime(ClassId id, Set<PersonId> learners, int percent) {
        Change change = (schedule, attempt, allowance) -> learners.contains(attempt.learner())
                ? schedule.withExtraTime(attempt, allowance, percent)
                : schedule.of(attempt, allowance);
        return assignments.withLabs(teaching.own(id, ClassPermission.MANAGE).id()).stream()
                .flatMap(assignment -> findEnded(assignment, change).stream())
                .toList();
    }

    /// Returns all running attempts of a class, which become read-only if it is archived.
    @ForInstructors
    public List<EndingAttempt> endedByArchiving(ClassId id) {
        return assignments.withLabs(teaching.own(id, ClassPermission.ADMINISTER).id()).stream()
                .flatMap(assignment -> findEnded(assignment, Optional.empty()).stream())
                .toList();
    }

    private List<EndingAttempt> findEndedInParts(AssignmentId id, Change change) {
        return assignments.partsOf(teaching.ownWhole(id, ClassPermission.MANAGE).assignment()).stream()
                .flatMap(part -> findEnded(part, change).stream())
                .toList();
    }

    private List<EndingAttempt> findEnded(Assignment assignment, Change change) {
        return findEnded(assignment, Optional.of(change));
    }

    /// Compares the time that each running attempt has left before and after a change; without one, all end.
    private List<EndingAttempt> findEnded(Assignment assignment, Optional<Change> change) {
        List<AssignedAttempt> running = attempts.unsubmitted(assignment.id());
        if (running.isEmpty()) {
            return List.of();
        }
        Map<PersonId, String> names = roll.of(assignment.classId()).stream()
                .filter(Member::isIn)
                .map(Member::person)
                .collect(Collectors.toMap(Person::id, Person::name));
        Map<PersonId, Allowance> allowances = assignments.allowances(assignment.id()).stream()
                .collect(Collectors.toMap(Allowance::learner, Function.identity()));
        ExamSchedule schedule = schedules.of(assignment);
        Instant now = clock.instant();
        List<EndingAttempt> ended = new ArrayList<>();
        for (AssignedAttempt attempt : running) {
            var allowance = Optional.ofNullable(allowances.get(attempt.learner()));
            String name = names.get(attempt.learner());
            Optional<Duration> before = timeLeft(schedule.of(attempt, allowance), now);
            Optional<Duration> after = change.isEmpty()
                    ? Optional.of(Duration.ZERO)
                    : timeLeft(change.get().apply(schedule, attempt, allowance), now);
            if (name != null && after.isPresent() && isCutShort(before, after.get())) {
                ended.add(new EndingAttempt(name, assignment.title(), before, after.get()));
            }
        }
        ended.sort(LearnerOrder.SURNAME.comparing(EndingAttempt::learner));
        return List.copyOf(ended);
    }

    private static boolean isCutShort(Optional<Duration> before, Duration after) {
        return after.compareTo(SHORTEST_NOTICE) < 0
                && before.map(left -> after.compareTo(left) < 0).orElse(true);
    }

    private static Optional<Duration> timeLeft(LearnerTiming timing, Instant now) {
        AttemptAccess access = timing.access();
        return access.state() == AttemptAccess.State.TIME_UP ? Optional.of(Duration.ZERO) : access.remaining(now);
    }
}
