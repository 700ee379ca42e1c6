package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;

/// Tells a guest at a sign-in form that their work moves to the account.
final class GuestTransferNote extends Paragraph {

    GuestTransferNote() {
        addClassName("small-print");
        add(
                new Span("The guest work in this browser moves to your account as practice. If it is not yours, "),
                new Anchor("/" + AccountView.ROUTE, "end the guest session"),
                new Span(" first."));
    }
}
