package io.faultline.ui.lab.sandbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.coordination.gate.WorkFutures;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.shell.signin.GuestEntry;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.SandboxOpener;
import io.faultline.workbench.SandboxShares;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RetryRefusedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Offers a copy of a shared sandbox. Only the button makes one, so that a preview of the link creates nothing.
@Route(value = SharedSandboxView.ROUTE + "/:secret", layout = MainLayout.class)
@PageTitle("Shared sandbox · Faultline")
@AnonymousAllowed
class SharedSandboxView extends Div implements BeforeEnterObserver {
    static final String ROUTE = "shared";

    private final SandboxShares shares;
    private final Visitor visitor;
    private final GuestEntry guests;

    SharedSandboxView(SandboxShares shares, Visitor visitor, GuestEntry guests) {
        this.shares = shares;
        this.visitor = visitor;
        this.guests = guests;
        addClassNames("workshop-page", "narrow");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        String secret = event.getRouteParameters().get("secret").orElse("");
        Optional<String> title = shares.findTitle(secret);
        if (title.isEmpty()) {
            add(
                    new H1("This link is no longer valid"),
                    new Paragraph("It has expired or was revoked. Ask for a new one."));
            return;
        }
        // The title is for those who may use the server.
        add(
                new H1(visitor.isIn() && !title.get().isBlank() ? title.get() : "Shared sandbox"),
                new Paragraph(
                        "Someone has shared a moment of a simulated cluster. You get your own paused copy, and nothing that you do there changes theirs."));
        String path = "/" + ROUTE + "/" + secret;
        if (visitor.isIn()) {
            var status = new ActionStatus();
            add(Pieces.div(
                    "workshop-row",
                    Controls.button("Open a copy", "primary", () -> SandboxOpener.open(status, () -> copy(secret))),
                    status));
        } else {
            add(guests.waysIn(path));
        }
    }

    private CompletableFuture<AttemptId> copy(String secret) {
        CompletableFuture<AttemptId> copy = shares.open(secret);
        return WorkFutures.cancelling(copy, copy.exceptionally(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            throw new CompletionException(
                    cause instanceof RetryRefusedException
                            ? ProblemException.of(Problem.at(
                                    "the link",
                                    0,
                                    "",
                                    "The simulator was updated since it was shared. Ask for a new link."))
                            : cause);
        }));
    }
}
