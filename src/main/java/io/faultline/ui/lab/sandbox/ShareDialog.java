package io.faultline.ui.lab.sandbox;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.shell.CopyButton;
import io.faultline.ui.shell.Later;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.SandboxShares;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Task;

/// Creates, lists and revokes the links to moments of a sandbox.
public final class ShareDialog extends Dialog {
    private final SandboxShares shares;
    private final Attempt attempt;
    private final String address;
    private final Div links = Pieces.div("share-links");
    private final ActionStatus status = new ActionStatus();

    private ShareDialog(SandboxShares shares, Attempt attempt, String server) {
        this.shares = shares;
        this.attempt = attempt;
        address = server + "/" + SharedSandboxView.ROUTE + "/";
        setHeaderTitle("Share this moment");
        setWidth("640px");
        add(new Paragraph(
                "A link opens a paused copy of the sandbox as it is now, for anyone who may use this server. It is valid for "
                        + SandboxShares.LIFETIME.toDays() + " days."));
        boolean own = attempt.task().equals(Task.FreeBench.OWN);
        if (own) {
            var warning = new Paragraph(
                    "You uploaded or built this environment. A copy has all of it, including its host and VM names "
                            + "and the comments in its file. Do not share a file that describes a confidential system.");
            warning.addClassNames("told", "ours");
            add(warning);
        }
        add(links, status);
        getFooter()
                .add(
                        Controls.button("Close", "", this::close),
                        Controls.button(own ? "Create link anyway" : "Create link", "primary", this::create));
        showLinks();
    }

    /// Returns the button that opens it.
    public static NativeButton button(SandboxShares shares, Attempt attempt) {
        return Controls.button(
                "Share",
                "share-sandbox",
                () -> UI.getCurrent()
                        .getPage()
                        .fetchCurrentURL(page -> new ShareDialog(
                                        shares, attempt, page.getProtocol() + "://" + page.getAuthority())
                                .open()));
    }

    private void create() {
        Later.show(UI.getCurrent(), attempt.storeClock().thenApply(_ -> true), _ -> {
            try {
                shares.share(attempt.id());
                status.show("The link was created.");
                showLinks();
            } catch (RestrictedException refused) {
                status.fail(String.valueOf(refused.getMessage()));
            }
        });
    }

    private void showLinks() {
        links.removeAll();
        for (SandboxShares.Share share : shares.list(attempt.id())) {
            String moment = Moments.timeOfDay(share.at(), attempt.startsAt());
            var field = new TextField("Link to " + moment);
            field.setValue(address + share.secret());
            field.setReadOnly(true);
            field.setAutoselect(true);
            NativeButton revoke = Controls.button("Revoke", "", () -> {
                shares.revoke(share.secret());
                status.show("The link was revoked. Copies that it has opened stay.");
                showLinks();
            });
            revoke.setAriaLabel("Revoke the link to " + moment);
            links.add(
                    new Div(field, new CopyButton(field.getValue(), status, "please copy it from the field"), revoke));
        }
    }
}
