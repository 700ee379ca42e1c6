package io.faultline.ui.shell.signin;

import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.staff.StaffInvitations;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import jakarta.annotation.security.RolesAllowed;

/// The same invitation at an address that requires an instructor, so that the sign-in page returns to it.
@Route(value = SignedInStaffInvitationView.PATH + "/:secret", layout = MainLayout.class)
@RolesAllowed(Role.INSTRUCTORS)
class SignedInStaffInvitationView extends StaffInvitationView {

    static final String PATH = "teach/invitation";

    SignedInStaffInvitationView(StaffInvitations invitations, Arrival arrival, Visitor visitor) {
        super(invitations, arrival, visitor);
    }
}
