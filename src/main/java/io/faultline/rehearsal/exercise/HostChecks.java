package io.faultline.rehearsal.exercise;

import io.faultline.fabric.command.OperatorCommand;
import io.faultline.lab.view.LabView;
import io.faultline.lab.view.LabView.HostView;
import io.faultline.lab.view.LabView.NodeView;
import java.util.List;
import java.util.stream.Collectors;

/// Finds the changes to hosts, and the repairs of their networks and storage.
final class HostChecks {

    private HostChecks() {}

    static void collect(ReplayedRecording recording, List<StateCheck> checks) {
        for (var host : ObjectChange.all(recording, "hosts", LabView::hosts, checks)) {
            host.reached(HostView::running, "$.running", "power state {$.power}", "$ is running.");
            host.recommendedIf(recording.ran(
                            OperatorCommand.StopHost.class,
                            stop -> stop.host().name().equals(host.name())))
                    .reached(
                            view -> List.of("Off", "NoPower").contains(view.power()),
                            "$.power in ['Off', 'NoPower']",
                            "power state {$.power}",
                            "$ is turned off.");
            host.optional().reached(view -> view.vms() == 0, "$.vms == 0", "VMs {$.vms}", "$ has no VMs.");
            NodeView node = recording.end().nodes().get(host.name());
            String up = "$.name in nodes && nodes[$.name].state == 'Up'";
            host.alsoRequiring(
                    node != null && node.state().equals("Up"),
                    up,
                    "node up {" + up + "}",
                    "the node is up",
                    HostChecks::software);
            network(host);
            repairs(host);
            // If a VM was moved, that is the goal, and other settings may achieve it too.
            migration(host.recommendedIf(!recording.ran(OperatorCommand.MoveVm.class, _ -> true)));
            host.gained(
                    "scheduledTasks",
                    HostView::scheduledTasks,
                    "scheduled tasks",
                    "The scheduled task % is registered.");
            host.lost(
                    "scheduledTasks", HostView::scheduledTasks, "scheduled tasks", "The scheduled task % is removed.");
        }
        for (var site : ObjectChange.all(recording, "siteLines", LabView::siteLines, checks)) {
            site.after().forEach((other, after) -> {
                if (site.name().compareTo(other) < 0
                        && after.healthy()
                        && !site.initial().getOrDefault(other, after).healthy()) {
                    String link = "$[" + Escapes.cel(other) + "]";
                    site.add(
                            link + ".healthy",
                            "link up {" + link + ".up}; Mbit/s {" + link + ".speed}; latency in ms {" + link
                                    + ".latency}; packet loss in % {" + link + ".loss}",
                            "The WAN link between $ and " + other + " works normally.");
                }
            });
        }
    }

    private static void software(ObjectChange<HostView> host) {
        long updates = host.after().updates();
        long added = updates - host.initial().updates();
        host.reached(
                view -> view.updates() >= updates,
                "$.updates >= " + updates,
                "installed updates {$.updates}",
                "$ has installed " + (added == 1 ? "a new update." : added + " new updates."));
        host.setting("windows", HostView::windows, "Windows Server version");
        host.gained("windowsFeatures", HostView::windowsFeatures, "features", "$ has the feature %.");
        host.lost("windowsFeatures", HostView::windowsFeatures, "features", "$ does not have the feature %.");
    }

    private static void network(ObjectChange<HostView> host) {
        host.gained("networks", HostView::networks, "connected networks", "$ is connected to %.");
        host.optional().lost("networks", HostView::networks, "connected networks", "$ is disconnected from %.");
        // An adapter with the name of a network is covered by the checks of that network.
        host.gained(
                "adaptersUp",
                view -> view.adaptersUp().stream()
                        .filter(adapter -> !host.after().networks().contains(adapter))
                        .toList(),
                "adapters with a link",
                "$ has a link on the adapter %.");
        host.lost(
                "health.faultyNetworks",
                view -> view.health().faultyNetworks(),
                "faulty networks",
                "% works normally.");
        host.reached(
                view -> !view.health().partitioned(),
                "!$.health.partitioned",
                "partitioned {$.health.partitioned}",
                "The network partition is repaired.");
        host.after().uplinks().forEach((name, adapters) -> {
            String key = Escapes.cel(name);
            host.reached(
                    view -> view.uplinks().containsKey(name)
                            && view.uplinks().getOrDefault(name, List.of()).containsAll(adapters),
                    key + " in $.uplinks"
                            + adapters.stream()
                                    .map(adapter -> " && " + Escapes.cel(adapter) + " in $.uplinks[" + key + "]")
                                    .collect(Collectors.joining()),
                    "virtual switches {$.uplinks.map(each, each)}",
                    "$ has the virtual switch " + name
                            + (adapters.isEmpty() ? "" : " on " + Escapes.enumerate(adapters)) + ".");
        });
    }

    private static void repairs(ObjectChange<HostView> host) {
        host.lost("health.lostVolumes", view -> view.health().lostVolumes(), "inaccessible volumes", "$ can access %.");
        host.lost("health.fullVolumes", view -> view.health().fullVolumes(), "full volumes", "% has free space.");
        host.lost(
                "health.faultyDrives",
                view -> view.health().faultyDrives(),
                "faulty drives",
                "Drive % is repaired or replaced.");
        host.reached(
                view -> !view.health().witnessBlocked(),
                "!$.health.witnessBlocked && $.name in nodes && clusters[nodes[$.name].cluster].witness.online",
                "path to the witness blocked {$.health.witnessBlocked}",
                "$ can reach the witness.");
        host.reached(
                view -> !view.health().updatesFail(),
                "!$.health.updatesFail",
                "updates fail {$.health.updatesFail}",
                "$ can install updates.");
        host.reached(
                view -> view.health().logonRight(),
                "$.health.logonRight",
                "right granted {$.health.logonRight}",
                "$ grants VMs the right to log on as a service.");
    }

    private static void migration(ObjectChange<HostView> host) {
        host.reached(
                view -> view.health().migrationPortOpen(),
                "$.health.migrationPortOpen",
                "port open {$.health.migrationPortOpen}",
                "The firewall of $ allows live migration.");
        host.setting("migrationEnabled", HostView::migrationEnabled, "live migration setting");
        host.setting("authentication", HostView::authentication, "live migration authentication");
        host.setting("migrationPerformance", HostView::migrationPerformance, "live migration performance option");
        host.setting("anyProtocol", HostView::anyProtocol, "protocol transition setting");
        host.gained("delegatesTo", HostView::delegatesTo, "delegated services", "$ is trusted for delegation to %.");
        host.lost("delegatesTo", HostView::delegatesTo, "delegated services", "$ is not trusted for delegation to %.");
    }
}
