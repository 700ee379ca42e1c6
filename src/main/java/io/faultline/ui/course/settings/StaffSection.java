package io.faultline.ui.course.settings;

import static io.faultline.ui.course.settings.SettingsSection.button;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.account.CurrentPerson;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.staff.ClassStaff;
import io.faultline.course.staff.RemovalResult;
import io.faultline.course.staff.StaffInvitation;
import io.faultline.course.staff.StaffInvitations;
import io.faultline.course.staff.StaffMember;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.UndoNotice;
import io.faultline.ui.shell.LocalTimes;

/// Builds the list of a class's staff and open invitations.
@SpringComponent
final class StaffSection {

    private final ClassStaff staff;
    private final StaffInvitations invitations;
    private final Undo undo;
    private final CurrentPerson current;

    StaffSection(ClassStaff staff, StaffInvitations invitations, Undo undo, CurrentPerson current) {
        this.staff = staff;
        this.invitations = invitations;
        this.undo = undo;
        this.current = current;
    }

    SettingsSection create(ClassAccess access) {
        CourseClass courseClass = access.courseClass();
        boolean owner = access.allows(ClassPermission.ADMINISTER);
        var section = new SettingsSection(
                "Staff",
                "Assistants view the class, score answers and pause exams. Instructors also manage assignments, the "
                        + "roster and grades. Owners also manage the staff, archive the class and delete data.");
        var list = new UnorderedList();
        list.addClassName("action-list");
        staff.members(courseClass.id()).forEach(member -> list.add(row(courseClass, member, owner)));
        section.add(list);
        if (owner) {
            invitations.list(courseClass.id()).forEach(invitation -> list.add(row(invitation)));
            section.with(button("Invite…", () -> new InviteStaffDialog(invitations, courseClass).open()));
        }
        return section;
    }

    private ListItem row(CourseClass courseClass, StaffMember member, boolean owner) {
        String name = member.person().name();
        boolean self = member.person().id().equals(current.require().id());
        var row = new ListItem(new Span(self ? name + " (you)" : name));
        row.add(owner ? roleSelect(courseClass, member) : new Span(member.role().label()));
        if (self) {
            row.add(button("Leave class…", () -> confirmLeaving(courseClass)));
        } else if (owner) {
            var remove = button("Remove…", () -> confirmRemoval(courseClass, member));
            remove.setAriaLabel("Remove " + name + " from the staff");
            row.add(remove);
        }
        return row;
    }

    private Select<StaffRole> roleSelect(CourseClass courseClass, StaffMember member) {
        var select = new Select<StaffRole>();
        select.setAriaLabel("Role of " + member.person().name());
        select.setItems(StaffRole.values());
        select.setItemLabelGenerator(StaffRole::label);
        select.setValue(member.role());
        select.addValueChangeListener(change -> {
            Said.done(staff.changeRole(courseClass.id(), member.person().id(), change.getValue())
                    .orElse("The role was changed."));
            Desk.again();
        });
        return select;
    }

    private ListItem row(StaffInvitation invitation) {
        var revoke = button("Revoke", () -> {
            invitations.revoke(invitation.classId(), invitation.id());
            Said.done("The invitation was revoked.");
            Desk.again();
        });
        revoke.setAriaLabel("Revoke the invitation for " + invitation.recipient());
        var state = new Span("Invited as " + invitation.role().label() + " until "
                + LocalTimes.ofBrowser().day(invitation.expiresAt()));
        state.addClassName("dim");
        return new ListItem(new Span(invitation.recipient()), state, revoke);
    }

    private void confirmRemoval(CourseClass courseClass, StaffMember member) {
        String name = member.person().name();
        Runnable remove = () -> {
            switch (staff.remove(courseClass.id(), member.person().id())) {
                case RemovalResult.Removed(long undoId) -> UndoNotice.show(undo, undoId, name + " was removed.");
                case RemovalResult.Refused(var reason) -> Said.done(reason);
            }
            Desk.again();
        };
        String text = "They lose access to this class at once. The scores that they gave stay. " + UndoNotice.HINT;
        new Question("Remove " + name + " from the staff?", text, "Cancel", "Remove", remove).open();
    }

    private void confirmLeaving(CourseClass courseClass) {
        Runnable leave =
                () -> staff.leave(courseClass.id()).ifPresentOrElse(Said::done, () -> Desk.go("/" + Desk.TEACH));
        String text = "You lose access to it. To return, you need a new invitation from an owner.";
        new Question("Leave “" + courseClass.name() + "”?", text, "Cancel", "Leave class", leave).open();
    }
}
