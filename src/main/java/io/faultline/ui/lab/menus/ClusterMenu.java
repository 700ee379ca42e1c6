package io.faultline.ui.lab.menus;

import com.vaadin.flow.component.html.Span;
import io.faultline.console.ScriptArguments;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.lab.Step;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.ClusterActions;
import io.faultline.ui.lab.actions.RecoveryActions;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.wizards.ClusterPropertiesWizard;
import io.faultline.ui.lab.wizards.RecoveryPlanWizard;
import io.faultline.ui.lab.words.States;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.view.Aid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The "Cluster…" button: what is done to all nodes together.
public final class ClusterMenu extends MenuButton {
    private final Bench bench;
    private final Doer doer;

    public ClusterMenu(Bench bench) {
        super("Cluster…", "btn", "small");
        this.bench = bench;
        this.doer = new Doer(bench);
    }

    @Override
    boolean isOffered(Glance glance) {
        FabricState state = glance.view().state();
        return bench.isReadOnly() ? offersQuorum(state) : !state.hosts().isEmpty();
    }

    private boolean offersQuorum(FabricState state) {
        return bench.allows(Aid.MAP) && !state.clusters().isEmpty();
    }

    @Override
    MenuPopup menu(Glance glance) {
        FabricState state = glance.view().state();
        MenuPopup menu = new MenuPopup("Cluster actions", glance);
        if (offersQuorum(state)) {
            menu.viewEntry("Show Quorum", () -> bench.openPanel(Step.Panel.QUORUM));
            menu.line();
        }
        Optional<String> locked = bench.locked();
        if (locked.isPresent()) {
            menu.nothing(locked.get());
        } else {
            for (Cluster cluster : state.clusters()) {
                List<MenuEntry> entries = MenuEntry.items(actions(state, cluster));
                if (state.clusters().size() > 1) {
                    entries = List.of(new MenuEntry.Submenu(cluster.id().name(), States.of(cluster), entries));
                } else {
                    Span name = new Span(cluster.id().name());
                    name.addClassName("menu-name");
                    menu.heading(name, Things.word(States.of(cluster)));
                }
                doer.offer(menu, entries, glance);
            }
            List<Action> without = ClusterActions.without(state);
            if (!without.isEmpty() && !state.clusters().isEmpty()) {
                menu.line();
            }
            entries(menu, ClusterActions.validateConfiguration(state), glance);
            entries(menu, without, glance);
            menu.line();
            entries(menu, List.of(new Action.SaveScript()), glance);
            if (!bench.allows(Aid.SIMULATOR_HELP)) {
                doer.offer(menu, recoveryPlans(state), glance);
            }
        }
        return menu;
    }

    static List<Action> actions(FabricState state, Cluster cluster) {
        List<Action> actions = new ArrayList<>(List.of(ClusterActions.validate(cluster)));
        actions.addAll(ClusterActions.of(state, cluster));
        actions.add(new Action.Wizard(
                "Properties…",
                "(Get-Cluster " + ScriptArguments.quote(cluster.id().name()) + ").<property> = …",
                current -> ClusterPropertiesWizard.of(current, current.cluster(cluster.id())),
                cluster.up() ? "" : "the cluster is down"));
        return actions;
    }

    /// Returns the actions of the Replica view's plan cards, for an exam that withholds that view.
    private static List<MenuEntry> recoveryPlans(FabricState state) {
        List<MenuEntry> entries = new ArrayList<>();
        if (!RecoveryPlanWizard.candidates(state).isEmpty()) {
            entries.addAll(MenuEntry.items(List.of(new Action.Wizard(
                    "New Recovery Plan…",
                    "New-AzRecoveryServicesAsrRecoveryPlan -Name …",
                    RecoveryPlanWizard::create,
                    ""))));
        }
        state.replicas()
                .recovery()
                .plans()
                .forEach(plan -> entries.add(new MenuEntry.Submenu(
                        "Recovery plan " + plan.name(),
                        null,
                        MenuEntry.items(RecoveryActions.available(state, plan)))));
        return entries;
    }

    private void entries(MenuPopup menu, List<Action> actions, Glance glance) {
        doer.offer(menu, MenuEntry.items(actions), glance);
    }
}
