package io.faultline.ui.shell.signin;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.PasswordField;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.Accounts;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.PasswordResult;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.shell.start.StartView;
import jakarta.annotation.security.PermitAll;
import java.util.Optional;

/// An instructor chooses a password. Whoever came with a one-time password can go nowhere else.
@Route(value = ChangePasswordView.ROUTE, layout = MainLayout.class)
@PageTitle("Change password · Faultline")
@PermitAll
public class ChangePasswordView extends Div implements BeforeEnterObserver {

    public static final String ROUTE = "change-password";

    private final PasswordField old = Doorway.secret("Current password", "current-password");
    private final PasswordField fresh = Doorway.secret("New password", "new-password");
    private final PasswordField again = Doorway.secret("Confirm new password", "new-password");
    private final Accounts accounts;
    private final ExternalAccounts external;
    private final Arrival arrival;
    private final Visitor visitor;

    ChangePasswordView(Accounts accounts, ExternalAccounts external, Arrival arrival, Visitor visitor) {
        this.accounts = accounts;
        this.external = external;
        this.arrival = arrival;
        this.visitor = visitor;
        old.setAutofocus(true);
        fresh.setHelperText("Use at least 12 characters. A short sentence works well.");
        if (visitor.owesPassword()) {
            old.setHelperText("Enter the one-time password from the server log.");
        }
        add(new Doorway("Change password")
                .say(
                        visitor.owesPassword()
                                ? "Replace the one-time password with a password of your own."
                                : "The new password takes effect immediately and signs you out on all other computers.")
                .put(Doorway.form(new NativeButton("Save password", _ -> change()), old, fresh, again)));
    }

    /// Learners have keys, not passwords. An instructor who signs in elsewhere may have neither.
    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        if (!visitor.owesPassword() && !visitor.teaches()) {
            event.forwardTo(StartView.class);
        } else if (!external.hasSecret(visitor.person().orElseThrow().id())) {
            event.forwardTo(AccountView.class);
        }
    }

    private void change() {
        Doorway.clear(old, fresh, again);
        boolean complete = Doorway.isFilled(fresh, "Enter a new password.")
                & Doorway.isFilled(old, "Enter your current password.");
        if (!complete) {
            return;
        }
        if (!fresh.getValue().equals(again.getValue())) {
            Doorway.fault(again, "The new passwords do not match.");
            return;
        }
        switch (accounts.changePassword(old.getValue(), fresh.getValue(), Arrival.address())) {
            case PasswordResult.Changed(var admission) ->
                arrival.enter(admission, Optional.empty(), arrival.isRemembered());
            case PasswordResult.WrongCurrent _ -> Doorway.fault(old, "The current password is incorrect.");
            case PasswordResult.BadPassword(var reason) -> Doorway.fault(fresh, reason);
            case PasswordResult.TooSoon(var seconds) -> Doorway.fault(old, Doorway.tooSoon(seconds));
        }
    }
}
