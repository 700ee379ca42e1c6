package io.faultline.ui.course.settings;

import static io.faultline.ui.course.settings.SettingsSection.button;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.radiobutton.RadioButtonGroup;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.staff.InvitationResult;
import io.faultline.course.staff.StaffInvitation;
import io.faultline.course.staff.StaffInvitations;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.WayIn;
import io.faultline.ui.shell.CopyButton;
import io.faultline.ui.shell.signin.StaffInvitationView;
import java.net.URI;

/// Asks whom to invite in which role, and then shows the link once.
final class InviteStaffDialog extends Dialog {

    private final TextField recipient = new TextField("Name or email address");
    private final RadioButtonGroup<StaffRole> role = new RadioButtonGroup<>("Role");

    InviteStaffDialog(StaffInvitations invitations, CourseClass courseClass) {
        addClassName("settings-dialog");
        setHeaderTitle("Invite to the staff");
        recipient.setHelperText("For your list of invitations. Faultline sends no email.");
        recipient.setMaxLength(StaffInvitations.MAX_RECIPIENT_LENGTH);
        recipient.setManualValidation(true);
        recipient.setValueChangeMode(ValueChangeMode.EAGER);
        recipient.setAutofocus(true);
        role.setItems(StaffRole.values());
        role.setItemLabelGenerator(StaffRole::label);
        role.setValue(StaffRole.INSTRUCTOR);
        add(form(recipient, role));
        var create = button("Create link", () -> invite(invitations, courseClass));
        create.addClassName("primary");
        create.addClickShortcut(Key.ENTER).listenOn(recipient);
        getFooter().add(button("Cancel", this::close), create);
    }

    private void invite(StaffInvitations invitations, CourseClass courseClass) {
        switch (invitations.invite(courseClass.id(), role.getValue(), recipient.getValue())) {
            case InvitationResult.Created(var secret) -> {
                removeAll();
                getFooter().removeAll();
                // Only the browser knows under which name this server is reached.
                UI.getCurrent()
                        .getPage()
                        .fetchCurrentURL(url -> showLink(WayIn.of(URI.create(url.toString())), secret));
            }
            case InvitationResult.Refused(var reason) -> {
                recipient.setErrorMessage(reason);
                recipient.setInvalid(true);
                recipient.focus();
            }
        }
    }

    private void showLink(WayIn way, String secret) {
        var link = new TextField("Invitation link");
        link.setValue(way.base() + "/" + StaffInvitationView.ROUTE + "/" + secret);
        link.setReadOnly(true);
        link.setAutoselect(true);
        link.setHelperText("It is shown only now, works once, and expires in " + StaffInvitation.VALIDITY.toDays()
                + " days. Anyone who has it can join the staff."
                + (way.isShared() ? "" : " This address works only on this computer."));
        var copied = new Span();
        copied.getElement().setAttribute("role", "status");
        add(form(link, copied));
        var done = button("Done", this::close);
        done.addClassName("primary");
        getFooter().add(new CopyButton(link.getValue(), copied, "select the link and copy it"), done);
        setCloseOnOutsideClick(false);
        addOpenedChangeListener(_ -> Desk.again());
        link.focus();
    }

    private static Div form(Component... fields) {
        var form = new Div(fields);
        form.addClassName("settings-form");
        return form;
    }
}
