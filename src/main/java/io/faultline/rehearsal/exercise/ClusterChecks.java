package io.faultline.rehearsal.exercise;

import io.faultline.fabric.command.OperatorCommand;
import io.faultline.lab.view.LabView;
import io.faultline.lab.view.LabView.ClusterView;
import io.faultline.lab.view.LabView.CsvView;
import io.faultline.lab.view.LabView.NodeView;
import io.faultline.lab.view.PoolView;
import java.util.List;
import java.util.Map;

/// Finds the changes to clusters, their nodes and their storage.
final class ClusterChecks {

    private static final Map<String, String> WITNESS_NAMES =
            Map.of("Disk", "a disk", "FileShare", "a file share", "Cloud", "a cloud");

    private ClusterChecks() {}

    static void collect(ReplayedRecording recording, List<StateCheck> checks) {
        for (var cluster : ObjectChange.all(recording, "clusters", LabView::clusters, checks)) {
            cluster(cluster);
            witness(cluster);
            pool(cluster);
        }
        checks.addAll(ObjectChange.removed(recording, "clusters", LabView::clusters, "$ no longer exists."));
        ObjectChange.all(recording, "nodes", LabView::nodes, checks).forEach(node -> node(node, recording));
        checks.addAll(ObjectChange.removed(recording, "nodes", LabView::nodes, "$ is not a cluster node."));
        ObjectChange.all(recording, "virtualDisks", LabView::virtualDisks, checks)
                .forEach(ClusterChecks::virtualDisk);
        ObjectChange.all(recording, "csvs", LabView::csvs, checks).forEach(volume -> volume(volume, recording));
        checks.addAll(ObjectChange.removed(recording, "csvs", LabView::csvs, "$ is removed from cluster storage."));
    }

    private static void cluster(ObjectChange<ClusterView> cluster) {
        cluster.reached(ClusterView::up, "$.up", "running {$.up}", "$ is a running cluster.");
        cluster.optional().reached(view -> !view.up(), "!$.up", "running {$.up}", "$ is stopped.");
        cluster.setting("windows", ClusterView::windows, "functional level");
        cluster.setting("preferredSite", ClusterView::preferredSite, "preferred site");
        cluster.setting("migrationOrder", ClusterView::migrationOrder, "live migration network order");
        if (!cluster.isNew()) {
            cluster.optional().setting("coreGroupOwner", ClusterView::coreGroupOwner, "core group owner");
        }
        for (String name : cluster.after().settings().keySet()) {
            cluster.setting("settings." + name, view -> view.settings().getOrDefault(name, 0L), name + " property");
        }
    }

    private static void witness(ObjectChange<ClusterView> cluster) {
        String kind = cluster.after().witness().kind();
        String observed = "witness {$.witness.kind}; online {$.witness.online}";
        cluster.reached(
                view -> view.witness().online(), "$.witness.online", observed, "$ has a witness that is online.");
        if (cluster.changed(view -> view.witness().kind())) {
            // Any witness solves a missing or failed one. The type matters if it replaces one that worked.
            cluster.recommendedIf(kind.equals("None")
                            || cluster.before()
                                    .filter(view -> view.witness().online())
                                    .isPresent())
                    .add(
                            "$.witness.kind == " + Escapes.cel(kind),
                            observed,
                            "$ has " + WITNESS_NAMES.getOrDefault(kind, "no") + " witness.");
        } else {
            cluster.recommendedIf(cluster.initial().witness().online())
                    .setting("witness.name", view -> view.witness().name(), "witness");
        }
    }

    private static void pool(ObjectChange<ClusterView> cluster) {
        cluster.reached(
                view -> view.pool().online(),
                "$.pool.online",
                "pool online {$.pool.online}",
                "$ has a Storage Spaces Direct pool that is online.");
        if (cluster.initial().pool().name().isEmpty()) {
            return;
        }
        cluster.gained(
                "pool.servers",
                view -> view.pool().servers(),
                "servers in the pool",
                "The pool of $ uses the drives of %.");
        cluster.gained(
                "pool.maintenance",
                view -> view.pool().maintenance(),
                "in maintenance",
                "% is in storage maintenance mode.");
        cluster.lost(
                "pool.maintenance",
                view -> view.pool().maintenance(),
                "in maintenance",
                "% is not in storage maintenance mode.");
        if (!cluster.changed(view -> view.pool().servers())) {
            cluster.lost(
                    "pool.drives",
                    view -> view.pool().drives(),
                    "drives in the pool",
                    "Drive % is removed from the pool.");
            cluster.optional()
                    .gained(
                            "pool.drives",
                            view -> view.pool().drives(),
                            "drives in the pool",
                            "Drive % is in the pool.");
            cluster.optional()
                    .gained("pool.retired", view -> view.pool().retired(), "retired drives", "Drive % is retired.");
        }
    }

    private static void node(ObjectChange<NodeView> node, ReplayedRecording recording) {
        String cluster = node.after().cluster();
        String observed = "node state {$.state}; roles {$.roles}";
        // Without the count, a learner could repair this node and take another one out of service.
        String nodesUp = "nodes.filter(other, nodes[other].state == 'Up' && nodes[other].cluster == "
                + Escapes.cel(cluster) + ").size()";
        long required = countUp(recording.end(), cluster);
        node.alsoRequiring(
                required > 1 && countUp(recording.start(), cluster) > 0,
                nodesUp + " >= " + required,
                "nodes up {" + nodesUp + "}",
                "at least " + required + " nodes are up",
                change -> change.reached(
                        view -> isUp(view, cluster),
                        "$.state == 'Up' && $.cluster == " + Escapes.cel(cluster),
                        "node state {$.state}; cluster {$.cluster}",
                        "$ is up as a node of " + cluster + "."));
        if (node.after().roles() == 0) {
            node.reached(
                    view -> view.paused() && view.roles() == 0,
                    "$.paused && $.roles == 0",
                    observed,
                    "$ is paused and has no roles.");
        } else {
            node.reached(NodeView::paused, "$.paused", observed, "$ is paused.");
        }
        node.optional().reached(view -> view.state().equals("Down"), "$.state == 'Down'", observed, "$ is down.");
        node.setting("weight", NodeView::weight, "node weight");
    }

    private static long countUp(LabView view, String cluster) {
        return view.nodes().values().stream()
                .filter(node -> isUp(node, cluster))
                .count();
    }

    private static boolean isUp(NodeView node, String cluster) {
        return node.state().equals("Up") && node.cluster().equals(cluster);
    }

    private static void virtualDisk(ObjectChange<PoolView.DiskView> disk) {
        long size = disk.after().size();
        String resiliency = disk.after().resiliency();
        disk.reached(
                view -> view.status().equals("OK"),
                "$.status == 'OK'",
                "status {$.status}",
                "$ is a healthy virtual disk.");
        disk.recommendedIf(!disk.isNew())
                .reached(
                        view -> view.size() >= size,
                        "$.size >= " + size,
                        "size in GB {$.size / 1073741824}",
                        "$ has a size of at least " + VmChecks.exactSize(size) + ".");
        disk.optional()
                .reached(
                        view -> view.resiliency().equals(resiliency),
                        "$.resiliency == " + Escapes.cel(resiliency),
                        "resiliency {$.resiliency}",
                        "The resiliency of $ is " + resiliency + ".");
    }

    private static void volume(ObjectChange<CsvView> volume, ReplayedRecording recording) {
        boolean shared = volume.after().csv();
        volume.recommendedIf(!recording.end().virtualDisks().containsKey(volume.name()))
                .reached(
                        view -> view.online() && view.csv() == shared,
                        "$.online && " + (shared ? "$.csv" : "!$.csv"),
                        "online {$.online}; CSV {$.csv}",
                        "$ is online as a " + (shared ? "Cluster Shared Volume." : "cluster disk."));
        if (!volume.isNew()) {
            volume.recommendedIf(recording.ran(OperatorCommand.RedirectCsv.class, _ -> true))
                    .reached(
                            view -> view.csv()
                                    && view.access().values().stream().allMatch("Direct"::equals),
                            "$.csv && $.access.all(node, $.access[node] == 'Direct')",
                            "nodes without direct access {$.access.filter(node, $.access[node] != 'Direct')}",
                            "All nodes have direct access to $.");
            volume.optional().setting("coordinator", CsvView::coordinator, "owner node");
        }
    }
}
