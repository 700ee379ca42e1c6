package io.faultline.ui.lab.actions;

import io.faultline.console.Shell;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.words.Things;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The menus of a lab without a map: only what Failover Cluster Manager offers.
///
/// The learner has to find the cause there, so these menus inject and repair no faults, and do not say beforehand why
/// an action would fail.
public final class ManagerActions {
    /// By the cmdlets of their menu items: VM settings, storage move, quorum, Replica server and its firewall.
    private static final Set<String> INCIDENT_DIALOGS = Set.of(
            "Set-VMMemory", "Move-VMStorage", "Set-ClusterQuorum", "Set-VMReplicationServer", "Enable-NetFirewallRule");

    private ManagerActions() {}

    public static List<ActionGroup> of(FabricState state, Thing thing) {
        return select(Actions.of(state, thing).stream(), action -> isOffered(action, thing));
    }

    /// Returns the same menus without wizards, whose validation can name a cause.
    public static List<ActionGroup> withoutWizards(FabricState state, Thing thing) {
        return select(of(state, thing).stream(), action -> !(action instanceof Action.Wizard));
    }

    /// Returns the menus of an incident. Each has the same dialogs whatever the cause, and the console does the rest.
    public static List<ActionGroup> forIncident(FabricState state, Thing thing) {
        Stream<ActionGroup> dialogs = state.clusters().stream()
                .filter(cluster -> thing.equals(Things.cluster(cluster.id().name())))
                .map(cluster -> ActionGroup.inline(ClusterActions.of(state, cluster)));
        return select(
                Stream.concat(dialogs, Actions.of(state, thing).stream()),
                action -> action instanceof Action.Wizard
                        ? INCIDENT_DIALOGS.contains(cmdletOf(action))
                        : isOffered(action, thing) && !thing.kind().equals("cluster"));
    }

    private static List<ActionGroup> select(Stream<ActionGroup> groups, Predicate<Action> offered) {
        return groups.map(group -> new ActionGroup(
                        group.submenu(),
                        group.actions().stream()
                                .filter(offered)
                                .flatMap(action -> withoutForecast(action).stream())
                                .toList()))
                .filter(group -> !group.actions().isEmpty())
                .toList();
    }

    private static String cmdletOf(Action action) {
        return action.line().replace("(", "").split(" ", 2)[0];
    }

    private static boolean isOffered(Action action, Thing thing) {
        String module = Shell.module(cmdletOf(action)).orElse("");
        return module.equals("FailoverClusters")
                || (module.equals("Hyper-V")
                        && (thing.kind().equals("vm") || thing.kind().equals("broker")));
    }

    private static Optional<Action> withoutForecast(Action action) {
        return switch (action) {
            case Action.Plain plain -> Optional.of(new Action.Plain(plain.words(), plain.command(), ""));
            case Action.Risky risky ->
                Optional.of(new Action.Risky(risky.words(), risky.command(), "", risky.warning()));
            case Action.Move move -> Optional.of(new Action.Move(move.words(), move.vm(), move.type(), ""));
            case Action.MoveVolume move -> Optional.of(new Action.MoveVolume(move.words(), move.volume(), ""));
            case Action.Choose _, Action.Wizard _ -> Optional.of(action).filter(Action::isPossible);
            case Action.ViewReplicationHealth _ -> Optional.of(action);
            default -> Optional.empty();
        };
    }
}
