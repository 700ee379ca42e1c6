package io.faultline.ui.builder;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.blueprint.edit.InvalidEditException;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.ui.course.Told;
import io.faultline.ui.work.BusyRetry;
import io.faultline.workbench.SandboxReplays;
import io.faultline.workbench.SavedEnvironments;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Starts an environment, and links to the sandbox that it already has.
final class SandboxLauncher {
    private final SavedEnvironments environments;
    private final SandboxReplays replays;
    private final Told message;
    private final BusyRetry retry = new BusyRetry();
    private @Nullable EnvironmentDocument starting;
    private final Anchor link = new Anchor();

    SandboxLauncher(SavedEnvironments environments, SandboxReplays replays, Told message) {
        this.environments = environments;
        this.replays = replays;
        this.message = message;
        link.addClassName("btn");
        message.addDetachListener(_ -> retry.cancel());
    }

    Anchor link() {
        return link;
    }

    void refresh(long id, EnvironmentDocument document) {
        if (retry.isPending() && !document.equals(starting)) {
            // The retry would start the environment without this edit.
            retry.cancel();
            message.hush();
        }
        var earlier = environments.findEarlierSandbox(id);
        var sandbox = earlier.map(SavedEnvironments.EarlierSandbox::id).or(() -> environments.findSandbox(document));
        link.setVisible(sandbox.isPresent());
        link.setText(earlier.isPresent() ? "Open earlier sandbox" : "Continue sandbox");
        link.setTitle(earlier.map(SavedEnvironments.EarlierSandbox::title).orElse(""));
        sandbox.ifPresent(found -> link.setHref("/bench/" + found));
    }

    void start(SavedEnvironments.Stored stored, EnvironmentDocument document) {
        retry.cancel();
        starting = document;
        Supplier<AttemptId> empty = () -> environments.start(document);
        showingRefusal(() -> {
            var earlier = environments.findEarlierSandbox(stored.id()).filter(_ -> document.canStart());
            int commands =
                    earlier.map(found -> replays.countCommands(found.id())).orElse(0);
            if (commands == 0) {
                open(empty);
            } else {
                new SandboxReplayDialog(replays, stored, earlier.orElseThrow(), commands, empty, this::open).open();
            }
        });
    }

    private void open(Supplier<AttemptId> sandbox) {
        showingRefusal(() -> UI.getCurrent().navigate("bench/" + sandbox.get()));
    }

    private void showingRefusal(Runnable action) {
        try {
            action.run();
        } catch (ServerBusyException busy) {
            message.note(ServerBusyException.MESSAGE, "");
            retry.schedule(() -> showingRefusal(action));
        } catch (InvalidEditException | RestrictedException refused) {
            message.refuse("The environment was not started.", String.valueOf(refused.getMessage()));
        }
    }
}
