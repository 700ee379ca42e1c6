package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.source.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Edits a host. `cluster` is empty for a standalone host, `networks` is a list, and [DriveFields] has the
/// drives.
final class HostEditor implements ItemEditor {

    static Host hostOf(FabricState state, BlueprintTree node) {
        return ItemEditor.find(state.hosts(), host -> host.id().name(), node);
    }

    @Override
    public Map<String, String> read(BlueprintTree root, FabricState state, BlueprintTree node) {
        Host host = hostOf(state, node);
        Map<String, String> values =
                new TreeMap<>(DriveFields.read(state, host.id().name()));
        values.put("name", host.id().name());
        values.put("site", host.site().name());
        values.put(
                "cluster",
                clusterOf(root, node).map(cluster -> cluster.text("name")).orElse(""));
        values.put("windows", host.windows().toString());
        values.put("edition", host.software().edition().toString());
        values.put("cpu", host.cpu().name());
        values.put("cores", String.valueOf(host.cpu().cores()));
        values.put("memory", Quantity.printDecimal(host.memoryBytes()));
        values.put(
                "networks",
                state.networks().stream()
                        .filter(network -> host.nicOn(network.id()).isPresent())
                        .map(network -> network.id().name())
                        .collect(Collectors.joining("\n")));
        return values;
    }

    /// Suggests a host like the last one, but standalone in a site that has no hosts yet.
    @Override
    public Map<String, String> suggest(BlueprintTree root, FabricState state) {
        List<BlueprintTree> hosts = ItemKind.HOST.nodes(root);
        Map<String, String> values = new TreeMap<>();
        if (hosts.isEmpty()) {
            values.putAll(Map.of(
                    "windows", "2025", "edition", "Datacenter", "cpu", "Ice Lake", "cores", "32", "memory", "96GB"));
            values.putAll(DriveFields.suggest());
            values.put("networks", String.join("\n", ItemKind.NETWORK.names(root)));
        } else {
            values.putAll(read(root, state, hosts.getLast()));
        }
        values.put("name", ItemKind.HOST.freeName(root, "HV%02d"));
        ItemKind.SITE.names(root).stream()
                .filter(site -> state.hosts().stream()
                        .noneMatch(host -> host.site().name().equals(site)))
                .findFirst()
                .ifPresent(site -> values.putAll(Map.of("site", site, "cluster", "")));
        return values;
    }

    @Override
    public void write(ItemEdit edit) {
        edit.copy("name", "site", "windows", "edition");
        if (edit.changed("cpu") && edit.node().at("cpu").has("without")) {
            edit.node().at("cpu").put("generation", edit.get("cpu"));
        } else {
            edit.copy("cpu");
        }
        edit.copy("cores", "memory");
        DriveFields.write(edit);
        if (edit.changed("networks")) {
            writeNetworks(edit);
        }
        if (edit.changed("cluster")) {
            if (clusterOf(edit.root(), edit.node())
                    .filter(cluster -> cluster.select("nodes").size() == 1)
                    .isPresent()) {
                throw EditorRules.refuse("This host is the only node of its cluster. Remove the cluster instead.");
            }
            String cluster = edit.get("cluster");
            BlueprintTree list = cluster.isEmpty()
                    ? edit.root().at("hosts")
                    : edit.require(ItemKind.CLUSTER, cluster).at("nodes");
            move(edit.root(), edit.node(), edit.get("windows"), list);
        }
    }

    /// Keeps the speed and RDMA setting of the adapters that stay.
    private static void writeNetworks(ItemEdit edit) {
        List<String> networks = edit.get("networks").lines().toList();
        BlueprintTree source = edit.node().has("nics")
                ? edit.node()
                : edit.root().at("defaults").at("host");
        if (!source.has("nics") && networks.containsAll(ItemKind.NETWORK.names(edit.root()))) {
            return;
        }
        List<BlueprintTree> adapters = new ArrayList<>();
        for (String network : networks) {
            List<BlueprintTree> existing = NameReferences.having(source.select("nics").stream(), "network", network);
            adapters.addAll(existing.isEmpty() ? List.of(new BlueprintTree().setScalar(network)) : existing);
        }
        edit.node().putItems("nics", adapters);
    }

    /// Moves a host to a list of nodes or standalone hosts. It would otherwise inherit its Windows version
    /// there.
    static void move(BlueprintTree root, BlueprintTree host, String windows, BlueprintTree list) {
        root.removeNodes(List.of(host));
        NameReferences.removeOwnership(root, host.text("name"));
        host.remove("nodeWeight");
        host.at("windows").setScalar(windows);
        list.items().add(host);
    }

    @Override
    public void remove(BlueprintTree root, FabricState state, BlueprintTree node) {
        String name = node.text("name");
        clusterOf(root, node)
                .filter(cluster -> cluster.select("nodes").size() == 1)
                .ifPresent(cluster -> new ClusterEditor().remove(root, state, cluster));
        NameReferences.having(root.select("vms").stream(), "on", name)
                .forEach(vm -> NameReferences.remove(root, ItemKind.VM, vm));
        List<BlueprintTree> localStorage = NameReferences.having(root.select("storage").stream(), "host", name);
        localStorage.forEach(
                storage -> storage.select("volumes").forEach(volume -> VolumeEditor.discard(root, state, volume)));
        root.removeNodes(localStorage);
        NameReferences.removeReplicationTo(root, name);
        NameReferences.remove(root, ItemKind.HOST, node);
    }

    private static Optional<BlueprintTree> clusterOf(BlueprintTree root, BlueprintTree host) {
        return root.select("clusters").stream()
                .filter(cluster -> cluster.select("nodes").contains(host))
                .findFirst();
    }
}
