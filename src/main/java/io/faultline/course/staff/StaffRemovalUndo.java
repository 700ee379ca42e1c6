package io.faultline.course.staff;

import io.faultline.account.Accounts;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.UndoHandler;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.classes.UndoableAction;
import io.faultline.course.store.StaffTable;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Gives a removed member of the staff their role back. The detail of the action is that role.
@Component
public final class StaffRemovalUndo implements UndoHandler {

    public static final String KIND = "staff-member";

    private final StaffTable staff;
    private final Audit audit;
    private final Accounts accounts;

    StaffRemovalUndo(StaffTable staff, Audit audit, Accounts accounts) {
        this.staff = staff;
        this.audit = audit;
        this.accounts = accounts;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public ClassPermission permission() {
        return ClassPermission.ADMINISTER;
    }

    @Override
    public Optional<String> undo(CourseClass courseClass, UndoableAction action) {
        var member = new PersonId(action.subjectId());
        if (staff.findRole(courseClass.id(), member).isPresent()) {
            return Optional.of("This person has joined the staff again since.");
        }
        var role = StaffRole.valueOf(action.detail());
        staff.setRole(courseClass.id(), member, role);
        String restored = accounts.people(List.of(member)).getFirst().name() + ": " + role.label();
        audit.append(courseClass, new Audit.Note(AuditKind.STAFF_CHANGED, AuditSubject.NONE, "", restored, ""));
        return Optional.empty();
    }
}
