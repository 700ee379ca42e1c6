package io.faultline.course.administration;

import static io.faultline.course.classes.ClassPermission.ADMINISTER;
import static io.faultline.course.classes.ClassPermission.EXPORT;
import static io.faultline.course.classes.ClassPermission.MANAGE;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassCopier;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.ClassCopyPlan;
import io.faultline.course.assignments.Dates;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassName;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.ClassSettingsTable;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.StaffTable;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.springframework.stereotype.Service;

/// Renames, reopens, archives and restores a class, and copies it to the next term.
@Service
public class ClassLifecycle {

    private final Teaching teaching;
    private final CourseTables courses;
    private final ClassSettingsTable settings;
    private final StaffTable staff;
    private final AssignmentTables assignments;
    private final List<ClassCopier> copiers;
    private final Audit audit;
    private final CurrentPerson current;
    private final RandomGenerator random;
    private final InstantSource clock;

    ClassLifecycle(
            Teaching teaching,
            CourseTables courses,
            ClassSettingsTable settings,
            StaffTable staff,
            AssignmentTables assignments,
            List<ClassCopier> copiers,
            Audit audit,
            CurrentPerson current,
            RandomGenerator random,
            InstantSource clock) {
        this.teaching = teaching;
        this.courses = courses;
        this.settings = settings;
        this.staff = staff;
        this.assignments = assignments;
        this.copiers = copiers;
        this.audit = audit;
        this.current = current;
        this.random = random;
        this.clock = clock;
    }

    /// Renames a class.
    ///
    /// @return why not; empty on success
    @ForInstructors
    public Optional<String> rename(ClassId id, String typedName) {
        var courseClass = teaching.own(id, MANAGE);
        var name = ClassName.parse(typedName);
        if (name.isEmpty()) {
            return Optional.of(ClassName.RULE);
        }
        if (name.get().equals(courseClass.name())) {
            return Optional.empty();
        }
        return audit.change(courseClass.course(), () -> {
            if (settings.isNameTaken(courseClass.course(), name.get())) {
                return Optional.of(ClassName.TAKEN);
            }
            settings.rename(id, name.get());
            log(courseClass, AuditKind.CLASS_CHANGED, "name " + courseClass.name(), "name " + name.get());
            return Optional.empty();
        });
    }

    /// Lets learners join and start assignments again.
    @ForInstructors
    public void reopen(ClassId id) {
        changeState(id, MANAGE, found -> !found.isOpen(), "open", () -> settings.reopen(id));
    }

    /// Closes a class and makes it read-only. Nothing is deleted.
    @ForInstructors
    public void archive(ClassId id) {
        changeState(
                id, ADMINISTER, found -> !found.isArchived(), "archived", () -> settings.archive(id, clock.instant()));
    }

    /// Takes a class out of the archive. It stays closed.
    @ForInstructors
    public void restore(ClassId id) {
        changeState(id, ADMINISTER, CourseClass::isArchived, "closed", () -> settings.restore(id));
    }

    /// Creates a class that the caller owns, with the assignments and settings of another one, and without its
    /// learners, exceptions and grades.
    @ForInstructors
    public ClassResult copy(ClassId id, ClassCopyPlan plan) {
        var source = teaching.own(id, plan.withStaff() ? ADMINISTER : EXPORT);
        var name = ClassName.parse(plan.name());
        if (name.isEmpty()) {
            return new ClassResult.BadName(ClassName.RULE);
        }
        if (Math.abs((long) plan.days()) > ClassCopyPlan.MAX_DAYS) {
            throw new IllegalArgumentException("Dates can move by at most " + ClassCopyPlan.MAX_DAYS + " days.");
        }
        PersonId caller = current.require().id();
        CourseId course = audit.change(source.course(), () -> courses.ensureCourse(caller, clock.instant()))
                .id();
        return audit.change(course, () -> {
            if (settings.isNameTaken(course, name.get())) {
                return new ClassResult.NameTaken();
            }
            ClassId copy = courses.addClass(course, name.get(), courses.freshCode(random), clock.instant())
                    .id();
            settings.copySettings(source, copy);
            if (plan.withStaff()) {
                staff.findRoles(id).forEach((member, role) -> staff.setRole(copy, member, role));
            }
            copiers.forEach(copier -> copier.copyClass(id, copy));
            int count = copyAssignments(id, copy, plan);
            var created = courses.findClass(copy).orElseThrow();
            log(created, AuditKind.CLASS_COPIED, source.name(), created.name() + "; assignments: " + count);
            return new ClassResult.Created(created);
        });
    }

    private int copyAssignments(ClassId source, ClassId copy, ClassCopyPlan plan) {
        var copies = new LinkedHashMap<AssignmentId, AssignmentId>();
        List<Assignment> all = assignments.of(source);
        for (Assignment assignment : all) {
            Dates dates = plan.shift(assignment.dates());
            copies.putAll(assignments.copy(assignment, copy, assignment.title(), dates, clock.instant()));
        }
        copiers.forEach(copier -> copier.copyAssignments(copies));
        return all.size();
    }

    /// Reads the class again under the lock of its course, so that concurrent changes see each other.
    private void changeState(
            ClassId id, ClassPermission permission, Predicate<CourseClass> applies, String after, Runnable change) {
        audit.change(teaching.own(id, permission).course(), () -> {
            var courseClass = teaching.own(id, permission);
            if (applies.test(courseClass)) {
                change.run();
                String before = courseClass.isArchived() ? "archived" : courseClass.isOpen() ? "open" : "closed";
                log(courseClass, AuditKind.CLASS_CHANGED, before, after);
            }
            return after;
        });
    }

    private void log(CourseClass courseClass, AuditKind kind, String before, String after) {
        audit.append(courseClass, new Audit.Note(kind, AuditSubject.NONE, before, after, ""));
    }
}
