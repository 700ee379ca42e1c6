package io.faultline.rehearsal.exercise;

import io.faultline.fabric.command.ReplicationCommand;
import io.faultline.lab.view.LabView;
import io.faultline.lab.view.LabView.HostView;
import io.faultline.lab.view.LabView.NodeView;
import io.faultline.lab.view.RecoveryPlanView;
import io.faultline.lab.view.ReplicationView;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.List;

/// Finds the changes to Hyper-V Replica and to recovery plans.
final class ReplicaChecks {

    private static final String STATES =
            "replication state {$.state}; replica state {$.replicaState}; Replica server {$.to}";

    /// A standalone host, or a cluster, of which any node is as good as another.
    private record Location(String name, List<String> hosts) {

        static Location of(String host, LabView view) {
            NodeView node = view.nodes().get(host);
            return node == null
                    ? new Location(host, List.of(host))
                    : new Location(
                            node.cluster(),
                            view.nodes().values().stream()
                                    .filter(other -> other.cluster().equals(node.cluster()))
                                    .map(NodeView::name)
                                    .toList());
        }
    }

    private ReplicaChecks() {}

    static void collect(ReplayedRecording recording, List<StateCheck> checks) {
        for (var replication : ObjectChange.all(recording, "replications", LabView::replications, checks)) {
            replication(replication, recording.end());
            if (!replication.after().failedOver()) {
                // Enabling replication sets defaults, which the instructor may not care about.
                boolean chosen = recording.ran(
                        ReplicationCommand.SetReplication.class,
                        command -> command.vm().title().equals(replication.name()));
                replication.alsoRequiring(
                        replication.after().state().equals("Replicating"),
                        "$.state == 'Replicating'",
                        "replication state {$.state}",
                        "the VM is replicating",
                        change -> settings(change, chosen));
            }
            failover(replication, recording.end());
            // Without a reset, health depends on how many cycles were missed, and so on the learner's speed.
            if (recording.ran(ReplicationCommand.ResetReplicationStatistics.class, _ -> true)) {
                replication.reached(
                        view -> view.health().equals("Normal"),
                        "$.health == 'Normal'",
                        "replication health {$.health}",
                        "The replication health of $ is Normal.");
            }
        }
        // Several server configurations can make a new replication work.
        boolean serversAreTheGoal = recording
                .start()
                .replications()
                .keySet()
                .containsAll(recording.end().replications().keySet());
        checks.addAll(ObjectChange.removed(recording, "replications", LabView::replications, "$ is not replicated."));
        for (var host : ObjectChange.all(recording, "hosts", LabView::hosts, checks)) {
            server(host.recommendedIf(serversAreTheGoal));
        }
        ObjectChange.all(recording, "recoveryPlans", LabView::recoveryPlans, checks)
                .forEach(ReplicaChecks::plan);
    }

    private static void replication(ObjectChange<ReplicationView> change, LabView end) {
        ReplicationView after = change.after();
        Location target = Location.of(after.to(), end);
        String toTarget = "$.to in " + Escapes.cel(target.hosts());
        if (after.failedOver()) {
            return;
        }
        if (after.state().equals("Replicating")) {
            change.reached(
                    view -> view.state().equals("Replicating")
                            && !view.failedOver()
                            && target.hosts().contains(view.to()),
                    "$.state == 'Replicating' && !$.failedOver && " + toTarget,
                    STATES,
                    "$ replicates to " + target.name() + ".");
        } else if (change.isNew()) {
            change.add(toTarget, STATES, "$ is enabled for replication to " + target.name() + ".");
        } else {
            change.optional().setting("state", ReplicationView::state, "replication state");
        }
        if (change.changed(ReplicationView::testVm)) {
            change.add(
                    "$.testVm == " + after.testVm(),
                    "test VM {$.testVm}",
                    "$ has " + (after.testVm() ? "a" : "no") + " test failover VM.");
        }
    }

    private static void settings(ObjectChange<ReplicationView> change, boolean chosen) {
        ReplicationView after = change.after();
        change.recommendedIf(chosen && change.changed(ReplicationView::interval))
                .reached(
                        view -> view.interval() == after.interval(),
                        "$.interval == " + after.interval(),
                        "frequency in seconds {$.interval}",
                        "The replication frequency of $ is " + Units.duration(Duration.ofSeconds(after.interval()))
                                + ".");
        if (!change.isNew() || after.recoveryHistory() > 0) {
            change.recommendedIf(chosen && change.changed(ReplicationView::recoveryHistory))
                    .reached(
                            view -> view.recoveryHistory() == after.recoveryHistory(),
                            "$.recoveryHistory == " + after.recoveryHistory(),
                            "additional recovery points {$.recoveryHistory}",
                            "The number of additional recovery points of $ is " + after.recoveryHistory() + ".");
        }
    }

    /// A failover counts whether or not the learner goes on to reverse the replication.
    private static void failover(ObjectChange<ReplicationView> change, LabView end) {
        ReplicationView after = change.after();
        Location active = Location.of(after.failedOver() ? after.to() : after.from(), end);
        if (!after.failedOver() && active.hosts().contains(change.initial().from())) {
            return;
        }
        String hosts = Escapes.cel(active.hosts());
        if (after.failedOver() ? after.replicaOnline() : after.primaryOnline()) {
            change.add(
                    "($.failedOver ? $.replicaOnline && $.to in " + hosts + " : $.primaryOnline && $.from in " + hosts
                            + ")",
                    "failed over {$.failedOver}; replica online {$.replicaOnline}",
                    "$ is online on " + active.name() + ".");
        } else {
            change.add(
                    "($.failedOver ? $.to : $.from) in " + hosts,
                    STATES,
                    "$ has failed over to " + active.name() + ".");
        }
        change.reached(
                view -> view.replicaState().equals("FailedOver"),
                "($.replicaState == 'FailedOver' || $.from in " + hosts + ")",
                STATES,
                "The failover of $ is completed.");
    }

    private static void server(ObjectChange<HostView> host) {
        host.reached(
                view -> !view.replicaServer().broker().isEmpty(),
                "$.replicaServer.broker != ''",
                "broker online {$.replicaServer.broker != ''}",
                "The cluster of $ has a Replica Broker that is online.");
        host.setting("replicaServer.enabled", view -> view.replicaServer().enabled(), "Replica server setting");
        host.setting("replicaServer.httpOpen", view -> view.replicaServer().httpOpen(), "Replica HTTP firewall rule");
        host.setting(
                "replicaServer.httpsOpen", view -> view.replicaServer().httpsOpen(), "Replica HTTPS firewall rule");
        host.optional()
                .setting(
                        "replicaServer.kerberos",
                        view -> view.replicaServer().kerberos(),
                        "Replica Kerberos authentication");
        host.optional()
                .setting(
                        "replicaServer.anyServer",
                        view -> view.replicaServer().anyServer(),
                        "“any authenticated server” setting");
        host.gained(
                "replicaServer.entries",
                view -> view.replicaServer().entries(),
                "authorized servers",
                "$ authorizes replication from %.");
        host.reached(
                view -> view.health().certificate().equals("Valid"),
                "$.health.certificate == 'Valid'",
                "certificate {$.health.certificate}",
                "$ has a valid replication certificate.");
        host.reached(
                view -> !view.health().httpsInspected(),
                "!$.health.httpsInspected",
                "HTTPS inspection {$.health.httpsInspected}",
                "HTTPS inspection is turned off.");
        host.reached(
                view -> !view.health().brokerDenied(),
                "!$.health.brokerDenied",
                "permission denied {$.health.brokerDenied}",
                "The cluster of $ can create the computer account of a Replica Broker.");
    }

    private static void plan(ObjectChange<RecoveryPlanView> plan) {
        List<String> order = plan.after().order();
        plan.reached(
                view -> view.order().equals(order),
                "$.order == " + Escapes.cel(order),
                "start order {$.order}",
                "$ is a recovery plan that starts "
                        + (order.isEmpty()
                                ? "no VMs"
                                : String.join(", then ", order).replace("+", " and ")) + ".");
        plan.setting("test.state", view -> view.test().state(), "test failover state");
        plan.setting("failover.state", view -> view.failover().state(), "failover state");
    }
}
