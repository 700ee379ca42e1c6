package io.faultline.ui.lab.replica;

import io.faultline.fabric.VmId;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.ReplicaActions;
import io.faultline.ui.lab.wizards.FailoverWizards;
import io.faultline.ui.lab.words.ReplicaWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The failover of one VM, or of all that are shipped the same way, as its card shows it.
///
/// @param who    "SQL01", "3 VMs"
/// @param others that are shipped the same way
/// @param note where they fail over to, or what to do next
record Failover(String who, int others, String note, List<Offer> offers, List<Outage> outages) {

    /// A button, with one wizard for all VMs or one action for each.
    record Offer(String label, List<Action> actions) {}

    /// A VM that is left, and the one that takes over.
    private record Way(Replication r, VmId from, VmId to) {
        static Way of(Replication r, Tales tales) {
            return tales.of(r.id())
                    .filter(tale -> tale.isOpen() && tale.kind != Tale.Kind.TEST)
                    .map(tale -> new Way(r, tale.from, tale.to))
                    .orElseGet(() -> new Way(r, r.primary(), r.replica()));
        }
    }

    /// None while nothing has a copy that could take over.
    ///
    /// @param chosen a VM of one of them
    static Optional<Failover> of(FabricState state, Tales tales, Optional<VmId> chosen) {
        List<Way> all = state.replicas().current().stream()
                .filter(r -> ReplicaWords.isCovered(r) || r.failover() != null || isOpen(tales, r))
                .map(r -> Way.of(r, tales))
                .toList();
        Optional<Way> one = chosen.flatMap(vm -> state.replicas().of(vm))
                .flatMap(r -> all.stream().filter(way -> way.r().equals(r)).findFirst());
        Optional<Way> lead = one.or(() -> all.stream()
                        .filter(way -> isOpen(tales, way.r()) || isGone(state, way.from()))
                        .findFirst())
                .or(() -> all.stream().findFirst());
        return lead.map(way -> {
            Grounds grounds = new Grounds(state);
            List<Way> alike = all.stream()
                    .filter(other -> grounds.of(other.from()).equals(grounds.of(way.from()))
                            && grounds.of(other.to()).equals(grounds.of(way.to())))
                    .toList();
            return of(state, tales, way, one.isPresent() ? List.of(way) : alike, alike.size());
        });
    }

    /// Returns the same actions without the measured data loss and downtime.
    Failover withoutOutages() {
        return new Failover(who, others, note, offers, List.of());
    }

    private static boolean isOpen(Tales tales, Replication r) {
        return tales.of(r.id()).filter(Tale::isOpen).isPresent();
    }

    private static boolean isGone(FabricState state, VmId vm) {
        return !state.host(state.vm(vm).owner()).isRunning();
    }

    private static Failover of(FabricState state, Tales tales, Way lead, List<Way> ways, int alike) {
        List<Replication> all = ways.stream().map(Way::r).toList();
        return new Failover(
                FailoverWizards.subject(all),
                alike - ways.size(),
                note(state, lead.r()),
                offers(state, all),
                all.stream()
                        .flatMap(r -> tales.of(r.id()).stream())
                        .flatMap(tale -> Outage.of(tale).stream())
                        .toList());
    }

    private static String note(FabricState state, Replication r) {
        if (state.isAzure(state.vm(r.replica()).owner())) {
            return "Failover to Azure runs in the Recovery Services vault. Use a recovery plan.";
        }
        Grounds grounds = new Grounds(state);
        return r.failover() == null
                ? "The primary is " + grounds.where(r.primary()) + ", and the replica is " + grounds.where(r.replica())
                        + "."
                : "Failed over to " + grounds.of(r.replica()) + ". To restore protection, reverse replication.";
    }

    private static List<Offer> offers(FabricState state, List<Replication> all) {
        List<Replication> ready =
                all.stream().filter(r -> FailoverWizards.canFailOver(state, r)).toList();
        List<Replication> failedOver =
                all.stream().filter(r -> FailoverWizards.isFailedOver(state, r)).toList();
        List<Replication> unfinished = failedOver.stream()
                .filter(r -> r.ends().replica() == ReplicationState.FAILED_OVER_WAITING_COMPLETION)
                .toList();
        List<Action> actions = new ArrayList<>();
        if (!ready.isEmpty()) {
            actions.add(ReplicaActions.plannedFailover(ready));
            actions.add(ReplicaActions.failover(ready));
            actions.add(ReplicaActions.testFailover(ready));
        }
        ready.stream().filter(r -> r.test() != null).forEach(r -> actions.add(ReplicaActions.endTest(state, r)));
        failedOver.stream()
                .filter(r -> !state.vm(r.replica()).holdsMemory())
                .forEach(r -> actions.add(ReplicaActions.start(state, r.replica())));
        unfinished.forEach(r -> actions.add(ReplicaActions.complete(state, r)));
        unfinished.forEach(r -> actions.add(ReplicaActions.cancel(state, r, r.replica())));
        failedOver.stream()
                .filter(r -> ReplicaActions.awaitsReplicaMode(state, r))
                .forEach(r -> actions.add(ReplicaActions.becomeReplica(state, r)));
        if (!failedOver.isEmpty()) {
            actions.add(ReplicaActions.reverse(failedOver));
        }
        return actions.stream()
                .filter(Action::isPossible)
                .collect(Collectors.groupingBy(Action::words, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(entry -> new Offer(entry.getKey(), entry.getValue()))
                .toList();
    }
}
