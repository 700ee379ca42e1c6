package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.planning.workshop.Facilitation;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.shell.signin.GuestEntry;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.WorkshopServices;
import java.util.function.UnaryOperator;

/// Continues the Advisor's scenario in a workshop. A visitor without an account returns here after signing in.
public final class CreateWorkshopDialog extends FlowDialog {

    /// The parameter of an Advisor link that opens this dialog. Its value is the section to continue at.
    public static final String PARAMETER = "workshop";

    CreateWorkshopDialog(LinkFlowState state, String section) {
        super(
                "Continue in a workshop",
                new Paragraph(
                        "A workshop is stored on this server and can have an inventory and participants. It keeps everything that you have entered."));
        WorkshopServices services = state.services();
        if (services.visitor().isIn()) {
            add(form(
                    state.inputs().given().name(),
                    name -> "workshops/"
                            + services.facilitation()
                                    .create(name, state.inputs().given(), state.selected()) + "/" + section));
            services.guests().expiryNotice().map(Controls::hint).ifPresent(this::add);
        } else {
            add(signIn(services.guests(), "/" + state.currentAddress() + "&" + PARAMETER + "=" + section));
        }
    }

    /// Returns the field and the button for a new workshop.
    ///
    /// @param creation creates a workshop of the given name, and returns the address to open
    public static Div form(String suggestedName, UnaryOperator<String> creation) {
        var name = new TextField("Workshop name");
        name.setValue(suggestedName);
        name.setMaxLength(Facilitation.LONGEST_TITLE);
        name.setValueChangeMode(ValueChangeMode.EAGER);
        name.setAutofocus(true);
        var status = new ActionStatus();
        Runnable create = () -> status.attempt("", () -> UI.getCurrent().navigate(creation.apply(name.getValue())));
        name.addKeyPressListener(Key.ENTER, _ -> create.run());
        return Pieces.div("workshop-row", name, Controls.button("Create workshop", "primary", create), status);
    }

    /// Returns the ways to become a facilitator, which lead to the given path.
    public static Div signIn(GuestEntry guests, String path) {
        Div ways = Pieces.div(
                "workshop-row", Controls.button("Sign in to facilitate", "", () -> guests.signInToFacilitate(path)));
        if (guests.isOffered()) {
            ways.addComponentAsFirst(Controls.button("Continue as a guest", "primary", () -> guests.start(path)));
        }
        return ways;
    }
}
