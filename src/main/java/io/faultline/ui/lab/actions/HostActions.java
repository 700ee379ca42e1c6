package io.faultline.ui.lab.actions;

import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.cluster.Failback;
import io.faultline.fabric.cluster.StartKind;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.ui.lab.actions.Action.Plain;
import io.faultline.ui.lab.actions.Action.Risky;
import io.faultline.ui.lab.actions.Action.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What can be done to a host: as a node, as a machine, and by the weather.
final class HostActions {
    private HostActions() {}

    static List<ActionGroup> of(FabricState state, Host host) {
        if (state.isAzure(host.id())) {
            return List.of();
        }
        return List.of(
                new ActionGroup(ActionGroup.MORE, node(state, host)),
                new ActionGroup(host.node() == null ? "" : ActionGroup.MORE, ClusterActions.membership(state, host)),
                ActionGroup.inline(ProvisioningActions.of(state, host)),
                new ActionGroup("Power and Updates", machine(state, host)),
                new ActionGroup(ActionGroup.MORE, DriveActions.maintenance(state, host)),
                new ActionGroup("Replication", ReplicaServerActions.of(state, host)),
                new ActionGroup("Authentication", LogonActions.of(state, host)),
                new ActionGroup(
                        ActionGroup.FAULTS,
                        Stream.concat(HostFaults.main(state, host).stream(), HostFaults.more(state, host).stream())
                                .toList()));
    }

    private static List<Action> node(FabricState state, Host host) {
        Node node = host.node();
        List<Action> found = new ArrayList<>();
        if (node == null) {
            return found;
        }
        boolean undrained = node.state() == NodeState.PAUSED
                && state.vmsOn(host.id()).stream().anyMatch(Vm::isClustered);
        if (node.state() == NodeState.UP || undrained) {
            found.add(new Plain(
                    "Pause > Drain Roles",
                    new OperatorCommand.SuspendNode(host.id(), true, false, null),
                    silent(host)));
        }
        if (node.state() == NodeState.UP) {
            found.add(new Plain(
                    "Pause > Do Not Drain Roles",
                    new OperatorCommand.SuspendNode(host.id(), false, false, null),
                    silent(host)));
        }
        if (node.paused()) {
            found.add(new Plain(
                    "Resume > Do Not Fail Roles Back",
                    new OperatorCommand.ResumeNode(host.id(), Failback.NO_FAILBACK),
                    member(host, node)));
            found.add(new Plain(
                    "Resume > Fail Roles Back",
                    new OperatorCommand.ResumeNode(host.id(), Failback.IMMEDIATE),
                    member(host, node)));
            found.add(new Plain(
                    "Resume > Use Failback Policy",
                    new OperatorCommand.ResumeNode(host.id(), Failback.POLICY),
                    member(host, node)));
        }
        if (node.isMember()) {
            found.add(new Risky(
                    "Stop Cluster Service",
                    new OperatorCommand.StopNode(host.id()),
                    node.drain().leaving() ? "the node is leaving the cluster" : silent(host),
                    new Warning(
                                    "Stop the Cluster service on " + host.id() + "?",
                                    "The node leaves the cluster until the service is started again.",
                                    "Stop the service on " + host.id(),
                                    "Cancel")
                            .withForecast("Its roles move to other nodes first. The node then has no vote.")));
        } else if (node.state() == NodeState.QUARANTINED && host.isRunning()) {
            found.add(new Plain(
                    "Clear Quarantine", new OperatorCommand.StartNode(host.id(), StartKind.CLEAR_QUARANTINE), ""));
        } else if (node.state() == NodeState.DOWN && host.isRunning()) {
            found.add(
                    new Plain("Start Cluster Service", new OperatorCommand.StartNode(host.id(), StartKind.NORMAL), ""));
        }
        found.add(weight(state, host.id(), node));
        return found;
    }

    private static Action weight(FabricState state, HostId id, Node node) {
        return new Action.Choose(
                "Node Vote…",
                "(Get-ClusterNode " + id + ").NodeWeight = …",
                "Quorum vote of " + id,
                List.of(
                        new Action.Value(
                                "1: Has a vote",
                                "The default for every node.",
                                new OperatorCommand.SetNodeWeight(id, 1),
                                node.weight() == 1),
                        new Action.Value(
                                "0: No vote",
                                "The node can host roles but does not count toward quorum. Use this for a node in a"
                                        + " backup site.",
                                new OperatorCommand.SetNodeWeight(id, 0),
                                node.weight() == 0)),
                state.cluster(node.cluster()).up() ? "" : "the cluster has no quorum");
    }

    private static String member(Host host, Node node) {
        return node.isMember() ? silent(host) : "the node is " + node.state();
    }

    private static String silent(Host host) {
        return host.isRunning() ? "" : host.id() + " is not responding";
    }

    private static List<Action> machine(FabricState state, Host host) {
        List<Action> found = new ArrayList<>();
        switch (host.power()) {
            case RUNNING -> {
                found.add(new Risky(
                        "Install Updates",
                        new OperatorCommand.UpdateHost(host.id()),
                        "",
                        restart(state, host, "Update")));
                found.add(new Risky(
                        "Restart", new OperatorCommand.RestartHost(host.id()), "", restart(state, host, "Restart")));
                found.add(new Risky(
                        "Shut Down", new OperatorCommand.StopHost(host.id()), "", restart(state, host, "Shut down")));
            }
            case OFF -> found.add(new Plain("Power On", new OperatorCommand.StartHost(host.id()), ""));
            case SHUTTING_DOWN, STARTING, HUNG, CRASHED, NO_POWER -> {
                // nothing that an operator could do from afar
            }
        }
        return found;
    }

    private static Warning restart(FabricState state, Host host, String verb) {
        long running = state.vmsOn(host.id()).stream().filter(Vm::isRunning).count();
        Node node = host.node();
        String who = running == 0
                ? "No VMs are running on this host."
                : (running == 1 ? "1 VM is running" : running + " VMs are running") + " on this host.";
        String outcome = running == 0
                ? ""
                : (node == null
                        ? "Running VMs stop with the host."
                        : node.isMember()
                                ? "The cluster first moves running VMs to other nodes, if they have capacity."
                                : "The node is not an active cluster member, so running VMs cannot be moved.");
        return new Warning(verb + " " + host.id() + "?", who, verb + " " + host.id(), "Cancel", outcome);
    }
}
