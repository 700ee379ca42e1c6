package io.faultline.ui.lab.forms;

import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.fabric.replica.Replication;
import io.faultline.replica.ReplicationMode;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.pane.CommandCode;
import io.faultline.ui.lab.pane.FactList;
import io.faultline.ui.lab.words.ReplicaWords;
import io.faultline.units.Units;
import io.faultline.workbench.model.BenchView;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The replication health of a VM as its host reports it, as in Hyper-V Manager.
@NullMarked
public final class ReplicationHealthDialog extends Dialog {
    public ReplicationHealthDialog(BenchView view, Action.ViewReplicationHealth action) {
        setHeaderTitle("Replication health of " + action.vm().title() + " on " + action.host());
        setMaxWidth("min(100%, 560px)");
        var facts = new FactList();
        view.state().replicas().of(action.vm()).ifPresent(found -> facts.show(describe(view, found, action)));
        add(facts, new Paragraph(new CommandCode(action.line())));
        var close = new NativeButton("Close", _ -> close());
        close.addClassName("btn");
        getFooter().add(close);
        close.focus();
    }

    static Map<String, String> describe(BenchView view, Replication replication, Action.ViewReplicationHealth action) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put(
                "Replication health",
                ReplicaWords.health(replication, action.vm(), view.now()).word());
        facts.put("Details", String.join(" ", ReplicaWords.reasons(replication, action.vm(), view.now())));
        facts.put("Replication state", replication.stateAt(action.vm()).toString());
        facts.put(
                "Replication mode", ReplicationMode.of(replication, action.vm()).toString());
        facts.put(
                "Primary server", view.state().vm(replication.primary()).owner().name());
        facts.put("Replica server", replication.settings().server().toString());
        facts.put(
                "Last synchronized",
                replication.seeded()
                        ? Amounts.passed(
                                        view.now().microsSince(replication.log().arrived())) + " ago"
                        : "Never");
        if (replication.isPrimary(action.vm())) {
            facts.put(
                    "Data yet to be replicated",
                    Units.size(Math.round(replication.log().unsent(view.now()))));
        }
        facts.values().removeIf(String::isEmpty);
        return facts;
    }
}
