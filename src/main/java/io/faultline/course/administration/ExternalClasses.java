package io.faultline.course.administration;

import io.faultline.account.RosterAccounts;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.EnrolmentTable;
import io.faultline.course.store.StaffTable;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// What a learning platform reads and changes in a class. Like [ExternalEnrollment], it trusts its caller. The
/// methods that change something must be called inside [Audit#change].
@Component
public final class ExternalClasses {

    private final JdbcClient sql;
    private final CourseTables classes;
    private final AssignmentTables assignments;
    private final EnrolmentTable enrollments;
    private final StaffTable staff;
    private final RosterAccounts accounts;
    private final Audit audit;
    private final InstantSource clock;

    ExternalClasses(
            JdbcClient sql,
            CourseTables classes,
            AssignmentTables assignments,
            EnrolmentTable enrollments,
            StaffTable staff,
            RosterAccounts accounts,
            Audit audit,
            InstantSource clock) {
        this.sql = sql;
        this.classes = classes;
        this.assignments = assignments;
        this.enrollments = enrollments;
        this.staff = staff;
        this.accounts = accounts;
        this.audit = audit;
        this.clock = clock;
    }

    public List<Assignment> assignmentsOf(ClassId id) {
        return assignments.of(id);
    }

    /// Returns the assignments of a class, and the parts of its final exams.
    public List<Assignment> assignmentsWithPartsOf(ClassId id) {
        return assignments.withParts(id);
    }

    public Optional<CourseClass> findClass(ClassId id) {
        return classes.findClass(id);
    }

    public Optional<ClassAccess> findAccess(ClassId id, PersonId person) {
        return classes.findAccess(id, person);
    }

    /// Returns the classes that a person owns, without the archived ones.
    public List<CourseClass> classesOwnedBy(PersonId person) {
        return classes.classesTaughtBy(person).stream()
                .filter(taught -> !taught.isArchived())
                .filter(taught -> staff.findRole(taught.id(), person).equals(Optional.of(StaffRole.OWNER)))
                .toList();
    }

    /// Returns the learners of a class who have an account at an issuer, by their subject. Withdrawn ones are
    /// included.
    public Map<String, PersonId> learnersBySubject(ClassId id, String issuer) {
        var learners = new LinkedHashMap<String, PersonId>();
        sql.sql("""
                select i.subject, i.person_id from enrolment e join external_identity i on i.person_id = e.person_id
                where e.class_id = ? and i.issuer = ?
                order by i.person_id, i.subject""").params(id.value(), issuer).query(row -> {
            learners.put(row.getString("subject"), new PersonId(row.getLong("person_id")));
        });
        return learners;
    }

    /// Changes the role of a member of the staff, in their own name.
    public void changeRole(ClassAccess access, Person member, StaffRole role) {
        staff.setRole(access.courseClass().id(), member.id(), role);
        var changed = new Audit.Note(
                AuditKind.STAFF_CHANGED, AuditSubject.NONE, access.role().label(), role.label(), "");
        audit.append(access.courseClass(), member, List.of(changed));
    }

    /// Removes learners and signs them out, in the name of the caller.
    public void withdraw(CourseClass from, List<Member> learners) {
        learners.forEach(
                learner -> enrollments.leave(from.id(), learner.person().id(), clock.instant()));
        learners.forEach(learner -> accounts.signOut(learner.person().id()));
        audit.append(from, notes(AuditKind.LEARNER_LEFT, learners));
    }

    /// Enrolls withdrawn learners again, in the name of the caller.
    ///
    /// @return false if the class has no room for all of them, in which case nothing is changed
    public boolean reenroll(CourseClass into, List<Member> learners) {
        if (classes.memberCount(into.id()) + learners.size() > CourseClass.MOST_MEMBERS) {
            return false;
        }
        learners.forEach(learner -> enrollments.know(into.id(), learner.person().id(), learner.identity()));
        audit.append(into, notes(AuditKind.LEARNER_RETURNED, learners));
        return true;
    }

    private static List<Audit.Note> notes(AuditKind kind, List<Member> learners) {
        return learners.stream()
                .map(learner ->
                        new Audit.Note(kind, AuditSubject.of(learner.person().id()), "", "", ""))
                .toList();
    }
}
