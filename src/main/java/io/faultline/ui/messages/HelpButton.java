package io.faultline.ui.messages;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.server.communication.PushConnection;
import io.faultline.course.live.Announcement;
import io.faultline.course.live.HelpRequests;
import io.faultline.course.live.LearnerInbox;
import io.faultline.course.live.LearnerInboxes;
import io.faultline.ui.shell.Later;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Subscription;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The Help button of a learner's page, which also keeps the [InboxBanner] up to date. Until there is something to
/// show, the page has only this button: no banner, style sheet or query.
public final class HelpButton extends NativeButton {

    private final LearnerInboxes inboxes;
    private final HelpRequests requests;
    private final Consumer<Component> placeBanner;
    private volatile LearnerInbox latest = LearnerInbox.EMPTY;
    private @Nullable InboxBanner banner;
    private @Nullable Subscription subscription;

    public HelpButton(LearnerInboxes inboxes, HelpRequests requests, Consumer<Component> placeBanner) {
        super("Help");
        this.inboxes = inboxes;
        this.requests = requests;
        this.placeBanner = placeBanner;
        addClassName("btn");
        setTitle("Ask your instructor, or read announcements");
        addClickListener(_ -> openDialog());
    }

    @Override
    protected void onAttach(AttachEvent event) {
        UI ui = event.getUI();
        PushConnection push = ui.getInternals().getPushConnection();
        subscription = inboxes.watch(() -> push == null || push.isConnected(), inbox -> {
            if (!inbox.equals(latest)) {
                latest = inbox;
                Later.show(ui, CompletableFuture.completedFuture(inbox), _ -> showLatest());
            }
        });
    }

    @Override
    protected void onDetach(DetachEvent event) {
        if (subscription != null) {
            subscription.close();
            subscription = null;
        }
    }

    private void showLatest() {
        LearnerInbox inbox = latest;
        InboxBanner shown = banner;
        if (inbox.waitingForHelp() || !inbox.unread().isEmpty()) {
            if (shown == null) {
                shown = new InboxBanner(
                        one -> dismiss(() -> inboxes.markRead(one.id())), () -> dismiss(requests::cancel));
                banner = shown;
                placeBanner.accept(shown);
            }
            shown.show(inbox);
        } else if (shown != null) {
            shown.removeFromParent();
            banner = null;
        }
    }

    /// Runs the action of a button that disappears by it.
    private void dismiss(Runnable action) {
        action.run();
        reload();
        focus();
    }

    private void reload() {
        latest = inboxes.find();
        showLatest();
    }

    private void openDialog() {
        reload();
        LearnerInbox inbox = latest;
        String verb = inbox.waitingForHelp() ? "Update request" : "Request help";
        var dialog = new MessageDialog("Ask your instructor", "What do you need help with? (optional)", verb, text -> {
            Optional<String> problem = requests.ask(findOpenAttempt(), text);
            reload();
            return problem;
        });
        dialog.setMessage(requests.findOwnMessage());
        if (!inbox.announcements().isEmpty()) {
            var list = new MessageList<Announcement>(InboxBanner::createRow);
            list.show(inbox.announcements());
            dialog.add(new H3("Recent announcements"), list);
        }
        dialog.open();
    }

    private static Optional<AttemptId> findOpenAttempt() {
        List<String> path = UI.getCurrent().getActiveViewLocation().getSegments();
        return path.size() > 1 && Set.of("bench", "result", "tries").contains(path.getFirst())
                ? AttemptId.read(path.get(1))
                : Optional.empty();
    }
}
