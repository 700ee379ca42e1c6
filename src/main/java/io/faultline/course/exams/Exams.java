package io.faultline.course.exams;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseId;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.LearnerOrder;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.lab.Mode;
import io.faultline.workbench.Collector;
import io.faultline.workbench.model.AttemptAccess;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/// Sets up and supervises exams. A change takes effect on this server at once, and on others within a second.
@Service
public class Exams {

    private final Teaching teaching;
    private final ExamTables tables;
    private final ExamSchedules schedules;
    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final ClassRoll roll;
    private final Audit audit;
    private final Collector collector;
    private final InstantSource clock;

    Exams(
            Teaching teaching,
            ExamTables tables,
            ExamSchedules schedules,
            AssignmentTables assignments,
            AssignedAttempts attempts,
            ClassRoll roll,
            Audit audit,
            Collector collector,
            InstantSource clock) {
        this.teaching = teaching;
        this.tables = tables;
        this.schedules = schedules;
        this.assignments = assignments;
        this.attempts = attempts;
        this.roll = roll;
        this.audit = audit;
        this.collector = collector;
        this.clock = clock;
    }

    @ForInstructors
    public ExamSettings settings(AssignmentId id) {
        return tables.settings(teaching.ownPartOrWhole(id, ClassPermission.VIEW).assignment());
    }

    /// Changes the settings, also for open attempts. In a final exam, each part has its own time limit, and the
    /// restrictions are those of the whole exam.
    ///
    /// @return why nothing was changed; empty on success
    @ForInstructors
    public Optional<String> configure(AssignmentId id, ExamSettings settings) {
        return save(id, settings, false);
    }

    /// Stores the first settings of a new assignment, which the history does not describe as a change.
    ///
    /// @return why nothing was stored; empty on success
    @ForInstructors
    public Optional<String> setUp(AssignmentId id, ExamSettings settings) {
        return save(id, settings, true);
    }

    private Optional<String> save(AssignmentId id, ExamSettings settings, boolean initial) {
        var own = teaching.ownPartOrWhole(id, ClassPermission.MANAGE);
        var problem =
                settings.problem(own.assignment().lab().id(), own.assignment().mode());
        if (problem.isEmpty()) {
            change(own.course(), () -> {
                var before = tables.settings(own.assignment());
                if (!before.equals(settings)) {
                    store(own.assignment(), settings);
                    audit.append(
                            own.course(),
                            new Audit.Note(
                                    initial ? AuditKind.EXAM_SET_UP : AuditKind.EXAM_SETTINGS_CHANGED,
                                    AuditSubject.of(id),
                                    initial ? "" : before.describe(),
                                    settings.describe(),
                                    ""));
                }
            });
        }
        return problem;
    }

    private void store(Assignment named, ExamSettings settings) {
        Set<Assignment> all = new LinkedHashSet<>(assignments.partsOf(named));
        all.add(assignments.wholeOf(named));
        for (Assignment one : all) {
            boolean ownLimit = one.id().equals(named.id()) && !one.isFinalExam();
            tables.save(
                    one.id(),
                    ownLimit
                            ? settings
                            : settings.withLimit(tables.settings(one).limitMinutes()));
        }
    }

    /// Returns the assignments of a class that are set to withhold their lab and are not released.
    @ForInstructors
    public List<Assignment> withholding(ClassId id) {
        return assignments.withLabs(teaching.own(id, ClassPermission.VIEW).id()).stream()
                .filter(one -> !one.isReleased() && tables.settings(one).withholdLab())
                .toList();
    }

    /// Sets the extra time of learners for all timed exams of a class, including open attempts. Zero removes it.
    ///
    /// @return why nothing was changed; empty on success
    @ForInstructors
    public Optional<String> setExtraTime(ClassId id, Collection<PersonId> learners, int percent) {
        var courseClass = teaching.own(id, ClassPermission.MANAGE);
        requireEnrolled(id, learners);
        if (learners.isEmpty()) {
            return Optional.of("Select at least one learner.");
        }
        if (percent < 0 || percent > ExamSettings.MAX_EXTRA_PERCENT) {
            return Optional.of("Extra time must be between 0 and " + ExamSettings.MAX_EXTRA_PERCENT + "%.");
        }
        change(courseClass.course(), () -> {
            var before = tables.extraTime(id);
            List<Audit.Note> notes = new ArrayList<>();
            for (PersonId learner : new LinkedHashSet<>(learners)) {
                int was = before.getOrDefault(learner, 0);
                if (was != percent) {
                    tables.saveExtraTime(id, learner, percent);
                    notes.add(new Audit.Note(
                            AuditKind.EXTRA_TIME_CHANGED, AuditSubject.of(learner), was + "%", percent + "%", ""));
                }
            }
            audit.append(courseClass, notes);
        });
        return Optional.empty();
    }

    /// Pauses or resumes an exam for one learner, or without a learner for all. The two pauses are independent.
    ///
    /// @return why nothing was changed; empty on success
    @ForInstructors
    public Optional<String> setPaused(AssignmentId id, Optional<PersonId> learner, boolean paused) {
        var own = teaching.ownWhole(id, ClassPermission.SUPERVISE);
        requireEnrolled(own.assignment().classId(), learner.stream().toList());
        if (own.assignment().mode() != Mode.EXAM) {
            return Optional.of("Only an exam can be paused.");
        }
        change(own.course(), () -> {
            Instant now = clock.instant();
            AssignmentId exam = own.assignment().id();
            if (paused ? tables.pause(exam, learner, now) : tables.resume(exam, learner, now)) {
                var subject = learner.map(one -> AuditSubject.of(exam, one)).orElseGet(() -> AuditSubject.of(exam));
                var kind = paused ? AuditKind.EXAM_PAUSED : AuditKind.EXAM_RESUMED;
                audit.append(own.course(), new Audit.Note(kind, subject, "", "", ""));
            }
        });
        return Optional.empty();
    }

    /// Returns the progress and remaining time of all enrolled learners, by name.
    @ForInstructors
    public ExamStatus status(AssignmentId id) {
        var named = teaching.ownPartOrWhole(id, ClassPermission.VIEW).assignment();
        return named.isFinalExam()
                ? assignments.partsOf(named).stream()
                        .map(this::statusOf)
                        .reduce(ExamStatus::with)
                        .orElseThrow()
                : statusOf(named);
    }

    private ExamStatus statusOf(Assignment assignment) {
        AssignmentId id = assignment.id();
        var schedule = schedules.of(assignment);
        boolean classOpen =
                teaching.own(assignment.classId(), ClassPermission.VIEW).isOpen();
        var started =
                attempts.of(id).stream().collect(Collectors.toMap(AssignedAttempt::learner, _ -> 1, Integer::sum));
        var allowances =
                assignments.allowances(id).stream().collect(Collectors.toMap(Allowance::learner, Function.identity()));
        var open = attempts.unsubmitted(id);
        var access = schedules.accessTo(open);
        Map<PersonId, AttemptAccess> byLearner = new HashMap<>();
        open.forEach(one -> byLearner.put(one.learner(), access.getOrDefault(one.id(), AttemptAccess.UNRESTRICTED)));
        Instant now = clock.instant();
        var learners = roll.of(assignment.classId()).stream()
                .filter(Member::isIn)
                .map(Member::person)
                .sorted(LearnerOrder.SURNAME.comparing(Person::name))
                .map(person -> {
                    var current = Optional.ofNullable(byLearner.get(person.id()));
                    var allowance = Optional.ofNullable(allowances.get(person.id()));
                    int used = started.getOrDefault(person.id(), 0);
                    boolean canStart = classOpen && schedule.canStart(person.id(), allowance, used);
                    int sitting = schedule.currentSitting(person.id());
                    return new ExamStatus.Learner(
                            person,
                            progress(current, used > 0),
                            schedule.isPaused(Optional.of(person.id())),
                            schedule.extraPercent(person.id()),
                            current.flatMap(one -> one.remaining(now)),
                            canStart,
                            canStart && schedule.hasMakeUp(person.id())
                                    ? schedule.beforeStart(person.id(), allowance)
                                            .dates()
                                            .closesAt()
                                    : Optional.empty(),
                            sitting > 1
                                    && (current.isPresent()
                                            || (canStart && schedule.nextSitting(person.id()) == sitting)));
                })
                .toList();
        return new ExamStatus(schedule.isPaused(Optional.empty()), learners);
    }

    private static ExamStatus.Progress progress(Optional<AttemptAccess> open, boolean started) {
        return open.map(access -> access.state() == AttemptAccess.State.TIME_UP
                        ? ExamStatus.Progress.TIME_UP
                        : ExamStatus.Progress.IN_PROGRESS)
                .orElse(started ? ExamStatus.Progress.SUBMITTED : ExamStatus.Progress.NOT_STARTED);
    }

    private void change(CourseId course, Runnable change) {
        audit.change(course, () -> {
            change.run();
            return course;
        });
        collector.refreshAccess();
    }

    private void requireEnrolled(ClassId id, Collection<PersonId> learners) {
        var enrolled = roll.of(id).stream().map(member -> member.person().id()).collect(Collectors.toSet());
        if (!enrolled.containsAll(learners)) {
            throw Teaching.noSuch("learner");
        }
    }
}
