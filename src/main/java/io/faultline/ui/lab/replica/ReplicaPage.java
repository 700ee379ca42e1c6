package io.faultline.ui.lab.replica;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.fabric.VmId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.ui.fabric.ReplicaGrounds;
import io.faultline.ui.fabric.view.ReplicasView;
import io.faultline.ui.lab.actions.ReplicaActions;
import io.faultline.ui.lab.actions.SiteRecoveryActions;
import io.faultline.ui.lab.forms.WizardDialog;
import io.faultline.ui.lab.menus.ObjectMenu;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.wizards.AzureReplicationWizard;
import io.faultline.ui.lab.wizards.EnableReplicationWizard;
import io.faultline.ui.lab.words.Things;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The two grounds, and below them the failover of what is chosen on them.
final class ReplicaPage extends Div implements Pane {
    private final Bench bench;
    private final LocalTime startsAt;

    private final Paragraph withheld = new Paragraph(
            "This view shows the data loss, so it opens when you have answered or skipped that question.");
    private final ReplicaGrounds picture = new ReplicaGrounds();
    private final NativeButton replicate = new NativeButton("Enable Replication…", click -> replicate());
    private final NativeButton protect = new NativeButton("Replicate to Azure…", click -> protect());
    private final NativeButton toFailover = new NativeButton("Go to failover", click -> failover());
    private final FailoverCard failover;
    private final PlanCards plans;
    private Tales tales = new Tales();

    private @Nullable Glance last;
    private @Nullable ReplicasView shown;

    ReplicaPage(Bench bench, LocalTime startsAt) {
        this.bench = bench;

        this.startsAt = startsAt;
        ObjectMenu menu = new ObjectMenu(bench);
        picture.onSelect(thing -> bench.select(Optional.of(thing)));
        picture.onMenu(asks -> last().ifPresent(now -> menu.open(asks.thing(), now, asks.x(), asks.y())));
        for (NativeButton button : List.of(replicate, protect, toFailover)) {
            button.addClassNames("btn", "small");
            picture.offer(button);
        }
        failover = new FailoverCard(bench);
        plans = new PlanCards(bench);
        withheld.addClassName("replica-withheld");
        add(withheld, picture, failover, plans);
    }

    private Optional<Glance> last() {
        return Optional.ofNullable(last);
    }

    private void replicate() {
        last().ifPresent(now -> {
            FabricState state = now.view().state();
            new WizardDialog(bench, now, EnableReplicationWizard.create(state, free(state))).open();
        });
    }

    private void protect() {
        last().ifPresent(now -> {
            FabricState state = now.view().state();
            new WizardDialog(bench, now, AzureReplicationWizard.create(state, SiteRecoveryActions.unprotected(state)))
                    .open();
        });
    }

    private void failover() {
        failover.reveal();
    }

    /// VMs that could be replicated.
    private static List<VmId> free(FabricState state) {
        return state.vms().stream()
                .filter(vm -> ReplicaActions.isFree(state, vm))
                .map(Vm::id)
                .toList();
    }

    /// The browser itself lets grow what grows steadily.
    @Override
    public void pass(Glance later) {
        last = later;
        ReplicasView before = shown;
        if (before != null) {
            shown = before.at(later.view().now().micros());
            picture.show(shown);
        }
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        FabricState state = glance.view().state();
        ReplicasView now = ReplicaViews.of(glance.view(), startsAt);
        shown = now;
        boolean asked = bench.view().isAskedNow("replica.data-loss");
        withheld.setVisible(asked);
        picture.setVisible(!asked);
        picture.select(bench.selected().orElse(null));
        picture.show(now);
        protect.setVisible(
                !bench.isReadOnly() && !SiteRecoveryActions.unprotected(state).isEmpty());
        replicate.setVisible(!bench.isReadOnly() && !free(state).isEmpty());
        if (glance.view().full()) {
            tales = new Tales();
        }
        tales.hear(glance.events(), state.replicas(), glance.view().outages());
        Optional<Failover> next = Failover.of(state, tales, chosen(state));
        failover.setVisible(next.isPresent());
        toFailover.setVisible(next.filter(one -> !one.offers().isEmpty()).isPresent());
        plans.show(glance);
        next.ifPresent(one -> failover.show(glance, asked ? one.withoutOutages() : one));
    }

    private Optional<VmId> chosen(FabricState state) {
        return bench.selected()
                .filter(thing -> thing.kind().equals("vm"))
                .flatMap(thing -> Things.vm(state, thing.name()))
                .map(Vm::id);
    }
}
