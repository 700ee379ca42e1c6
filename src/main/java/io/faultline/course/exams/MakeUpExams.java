package io.faultline.course.exams;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Reason;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseId;
import io.faultline.course.classes.Member;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.lab.Mode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/// Lets chosen learners sit an exam once more after its grades are released. Each call is one transaction, with an
/// audit entry for each learner. A make-up of a final exam is a whole sitting.
@Service
public class MakeUpExams {

    public static final int MAX_HOURS = 90 * 24;

    private final Teaching teaching;
    private final MakeUpTable table;
    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final ClassRoll roll;
    private final Audit audit;
    private final InstantSource clock;

    MakeUpExams(
            Teaching teaching,
            MakeUpTable table,
            AssignmentTables assignments,
            AssignedAttempts attempts,
            ClassRoll roll,
            Audit audit,
            InstantSource clock) {
        this.teaching = teaching;
        this.table = table;
        this.assignments = assignments;
        this.attempts = attempts;
        this.roll = roll;
        this.audit = audit;
        this.clock = clock;
    }

    /// Gives each learner one attempt, which opens now and closes after the given hours.
    ///
    /// @return why nothing was changed; empty on success
    @ForInstructors
    public Optional<String> grant(AssignmentId id, Collection<PersonId> learners, int hours, String reason) {
        Teaching.Own own = teaching.ownWhole(id, ClassPermission.MANAGE);
        CourseId course = own.course();
        AssignmentId exam = own.assignment().id();
        return audit.change(course, () -> {
            Optional<String> problem = validate(id, learners, hours).or(() -> Reason.fault(reason));
            if (problem.isEmpty()) {
                Instant opens = clock.instant().truncatedTo(ChronoUnit.SECONDS);
                Instant closes = opens.plus(Duration.ofHours(hours));
                List<Audit.Note> notes = new ArrayList<>();
                for (PersonId learner : new LinkedHashSet<>(learners)) {
                    table.grant(id, learner, opens, closes);
                    notes.add(new Audit.Note(
                            AuditKind.MAKE_UP_GRANTED, AuditSubject.of(exam, learner), "", "closes " + closes, reason));
                }
                audit.append(course, notes);
            }
            return problem;
        });
    }

    /// Revokes the learners' make-ups that have not been started, and returns their number.
    @ForInstructors
    public int revoke(AssignmentId id, Collection<PersonId> learners) {
        Teaching.Own own = teaching.ownWhole(id, ClassPermission.MANAGE);
        CourseId course = own.course();
        AssignmentId exam = own.assignment().id();
        return audit.change(course, () -> {
            List<Audit.Note> notes = new ArrayList<>();
            for (PersonId learner : learners) {
                if (table.revoke(id, learner)) {
                    notes.add(new Audit.Note(AuditKind.MAKE_UP_REVOKED, AuditSubject.of(exam, learner), "", "", ""));
                }
            }
            audit.append(course, notes);
            return notes.size();
        });
    }

    /// Returns the exams that need supervision even after release: somebody is sitting them or has a make-up.
    @ForInstructors
    public Set<AssignmentId> activeExams(ClassId id) {
        return table.findActiveExams(teaching.own(id, ClassPermission.VIEW).id(), clock.instant());
    }

    private Optional<String> validate(AssignmentId id, Collection<PersonId> learners, int hours) {
        Assignment exam = teaching.ownWhole(id, ClassPermission.MANAGE).assignment();
        Set<PersonId> enrolled = roll.of(exam.classId()).stream()
                .filter(Member::isIn)
                .map(member -> member.person().id())
                .collect(Collectors.toSet());
        if (!enrolled.containsAll(learners)) {
            throw Teaching.noSuch("learner");
        }
        if (exam.mode() != Mode.EXAM || !exam.isReleased()) {
            return Optional.of("A make-up is for an exam whose grades are released. Add an exception instead.");
        }
        if (!teaching.own(exam.classId(), ClassPermission.MANAGE).isOpen()) {
            return Optional.of("This class is closed. Reopen it first.");
        }
        if (learners.isEmpty()) {
            return Optional.of("Select at least one learner.");
        }
        if (hours < 1 || hours > MAX_HOURS) {
            return Optional.of("A make-up can be open for 1 to " + MAX_HOURS + " hours, not " + hours + ".");
        }
        return assignments.partsOf(exam).stream()
                        .flatMap(part -> attempts.unsubmitted(part.id()).stream())
                        .anyMatch(attempt -> learners.contains(attempt.learner()))
                ? Optional.of("A selected learner is still sitting this exam. Wait until the attempt is submitted.")
                : Optional.empty();
    }
}
