package io.faultline.course.staff;

import static io.faultline.course.classes.ClassPermission.ADMINISTER;
import static io.faultline.course.classes.ClassPermission.VIEW;

import io.faultline.account.Accounts;
import io.faultline.account.CurrentPerson;
import io.faultline.account.StaffAccounts;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Teaching;
import io.faultline.course.access.UndoLog;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.StaffTable;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Service;

/// Lists the staff of a class, changes roles and removes members. A class always keeps an owner.
@Service
public class ClassStaff {

    private static final String LAST_OWNER = "A class needs an owner. Make somebody else an owner first.";

    private final Teaching teaching;
    private final StaffTable staff;
    private final InvitationTable invitations;
    private final CourseTables courses;
    private final Accounts accounts;
    private final StaffAccounts staffAccounts;
    private final Audit audit;
    private final UndoLog undoLog;
    private final CurrentPerson current;
    private final InstantSource clock;

    ClassStaff(
            Teaching teaching,
            StaffTable staff,
            InvitationTable invitations,
            CourseTables courses,
            Accounts accounts,
            StaffAccounts staffAccounts,
            Audit audit,
            UndoLog undoLog,
            CurrentPerson current,
            InstantSource clock) {
        this.teaching = teaching;
        this.staff = staff;
        this.invitations = invitations;
        this.courses = courses;
        this.accounts = accounts;
        this.staffAccounts = staffAccounts;
        this.audit = audit;
        this.undoLog = undoLog;
        this.current = current;
        this.clock = clock;
    }

    /// Returns the staff by role and name.
    @ForInstructors
    public List<StaffMember> members(ClassId id) {
        var roles = staff.findRoles(teaching.own(id, VIEW).id());
        return accounts.people(roles.keySet()).stream()
                .map(person -> new StaffMember(person, Objects.requireNonNull(roles.get(person.id()))))
                .sorted(Comparator.comparing(StaffMember::role))
                .toList();
    }

    /// Changes the role of a member.
    ///
    /// @return why not; empty on success
    @ForInstructors
    public Optional<String> changeRole(ClassId id, PersonId person, StaffRole role) {
        var courseClass = teaching.own(id, ADMINISTER);
        return audit.change(courseClass.course(), () -> {
            StaffMember member = member(id, person);
            if (member.role() == role) {
                return Optional.empty();
            }
            if (isLastOwner(id, member)) {
                return Optional.of(LAST_OWNER);
            }
            staff.setRole(id, person, role);
            invitations.deleteIssuedBy(id, person);
            if (role != StaffRole.ASSISTANT) {
                courses.ensureCourse(person, clock.instant());
            }
            log(courseClass, AuditKind.STAFF_CHANGED, member, describe(new StaffMember(member.person(), role)));
            return Optional.empty();
        });
    }

    /// Removes another member, whose open pages are closed. The scores that they gave stay.
    @ForInstructors
    public RemovalResult remove(ClassId id, PersonId person) {
        var courseClass = teaching.own(id, ADMINISTER);
        return audit.change(courseClass.course(), () -> {
            StaffMember member = member(id, person);
            if (isLastOwner(id, member)) {
                return new RemovalResult.Refused(LAST_OWNER);
            }
            removeMember(courseClass, member);
            staffAccounts.endSessions(person);
            return new RemovalResult.Removed(undoLog.record(
                    id,
                    StaffRemovalUndo.KIND,
                    person.value(),
                    Optional.empty(),
                    "Removed " + member.person().name() + " from the staff",
                    member.role().name()));
        });
    }

    /// Takes the caller off the staff.
    ///
    /// @return why not; empty on success
    @ForInstructors
    public Optional<String> leave(ClassId id) {
        var courseClass = teaching.own(id, VIEW);
        return audit.change(courseClass.course(), () -> {
            StaffMember member = member(id, current.require().id());
            if (isLastOwner(id, member)) {
                return Optional.of(LAST_OWNER);
            }
            removeMember(courseClass, member);
            return Optional.empty();
        });
    }

    private void removeMember(CourseClass courseClass, StaffMember member) {
        staff.remove(courseClass.id(), member.person().id());
        invitations.deleteIssuedBy(courseClass.id(), member.person().id());
        log(courseClass, AuditKind.STAFF_REMOVED, member, "");
    }

    private StaffMember member(ClassId id, PersonId person) {
        return members(id).stream()
                .filter(member -> member.person().id().equals(person))
                .findFirst()
                .orElseThrow(() -> Teaching.noSuch("staff member"));
    }

    private boolean isLastOwner(ClassId id, StaffMember member) {
        return member.role() == StaffRole.OWNER
                && Collections.frequency(staff.findRoles(id).values(), StaffRole.OWNER) == 1;
    }

    private void log(CourseClass courseClass, AuditKind kind, StaffMember before, String after) {
        audit.append(courseClass, new Audit.Note(kind, AuditSubject.NONE, describe(before), after, ""));
    }

    private static String describe(StaffMember member) {
        return member.person().name() + ": " + member.role().label();
    }
}
