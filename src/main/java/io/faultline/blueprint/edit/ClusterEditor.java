package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.source.Quantity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Edits a cluster that exists from the start. `nodes` is a list. `witness` is empty, or the name of the
/// field that describes the witness: `witnessShare`, `witnessAccount` or `witnessDisk`.
final class ClusterEditor implements ItemEditor {

    static final String POOL = "storageSpacesDirect";

    private static final Map<String, String> WITNESS_KINDS =
            Map.of("witnessShare", "fileShare", "witnessAccount", "cloud", "witnessDisk", "disk");
    private static final Map<String, String> WITNESS_DEFAULTS = Map.of(
            "witness",
            "",
            "witnessShare",
            "\\\\FS1\\Witness",
            "witnessAccount",
            "contosowitness",
            "witnessDisk",
            "Witness disk");

    @Override
    public Map<String, String> read(BlueprintTree root, FabricState state, BlueprintTree node) {
        Cluster cluster = ItemEditor.find(state.clusters(), one -> one.id().name(), node);
        Map<String, String> values = new TreeMap<>(WITNESS_DEFAULTS);
        values.put("name", cluster.id().name());
        values.put("windows", cluster.version().toString());
        values.put("nodes", cluster.nodes().stream().map(HostId::name).collect(Collectors.joining("\n")));
        values.put(POOL, String.valueOf(state.storage().poolOf(cluster.id()).isPresent()));
        Witness witness = cluster.quorum().witness();
        if (witness != null) {
            String field = switch (witness.kind()) {
                case FILE_SHARE -> "witnessShare";
                case CLOUD -> "witnessAccount";
                case DISK -> "witnessDisk";
            };
            values.putAll(Map.of("witness", field, field, witness.name()));
        }
        return values;
    }

    /// Suggests the standalone hosts that have the site and Windows version of the first one.
    @Override
    public Map<String, String> suggest(BlueprintTree root, FabricState state) {
        List<Host> hosts = root.select("hosts").stream()
                .map(host -> HostEditor.hostOf(state, host))
                .toList();
        if (hosts.isEmpty()) {
            throw EditorRules.refuse("A cluster is formed from standalone hosts. Add a host first.");
        }
        Host first = hosts.getFirst();
        Map<String, String> values = new TreeMap<>(WITNESS_DEFAULTS);
        values.put("name", ItemKind.CLUSTER.freeName(root, "CLU%d"));
        values.put("windows", first.windows().toString());
        values.put(
                "nodes",
                hosts.stream()
                        .filter(host -> host.site().equals(first.site()) && host.windows() == first.windows())
                        .map(host -> host.id().name())
                        .collect(Collectors.joining("\n")));
        values.putAll(Map.of(POOL, "false", "witness", "witnessShare"));
        return values;
    }

    @Override
    public void write(ItemEdit edit) {
        BlueprintTree node = edit.node();
        edit.copy("name", "windows");
        edit.attachIfNew("clusters");
        String witness = edit.get("witness");
        if (witness.isEmpty()) {
            node.remove("witness");
        } else if (edit.changed("witness", witness)) {
            node.at("witness")
                    .put("kind", WITNESS_KINDS.getOrDefault(witness, witness))
                    .put("name", edit.get(witness));
        }
        if (edit.changed("nodes")) {
            writeNodes(edit);
        }
        if (edit.changed("windows")) {
            node.select("nodes").forEach(host -> host.at("windows").setScalar(edit.get("windows")));
        }
        if (edit.changed(POOL)) {
            writeStorage(edit);
        }
    }

    private static void writeNodes(ItemEdit edit) {
        List<BlueprintTree> before = edit.node().select("nodes");
        List<BlueprintTree> after = edit.get("nodes")
                .lines()
                .map(name -> edit.require(ItemKind.HOST, name))
                .toList();
        if (after.isEmpty()) {
            throw EditorRules.refuse("Select at least one node.");
        }
        before.stream()
                .filter(host -> !after.contains(host))
                .forEach(host ->
                        move(edit.root(), edit.state(), host, edit.root().at("hosts")));
        after.stream()
                .filter(host -> !before.contains(host))
                .forEach(host ->
                        move(edit.root(), edit.state(), host, edit.node().at("nodes")));
    }

    /// Without Storage Spaces Direct, the volumes of the pool move to a SAN, so that their VMs stay.
    private static void writeStorage(ItemEdit edit) {
        if (Boolean.parseBoolean(edit.get(POOL))) {
            edit.node().put(POOL, "yes");
            return;
        }
        BlueprintTree root = edit.root();
        List<BlueprintTree> volumes = takePoolVolumes(edit.state(), edit.node());
        if (volumes.isEmpty() && storageOf(root, edit.get("name")).isEmpty()) {
            volumes = List.of(new BlueprintTree().put("name", ItemKind.VOLUME.freeName(root, "CSV%d")));
        }
        String san = "SAN" + (root.select("clusters").indexOf(edit.node()) + 1);
        root.at("storage")
                .append()
                .put("name", san)
                .put("cluster", edit.get("name"))
                .putItems("volumes", volumes);
    }

    private static List<BlueprintTree> takePoolVolumes(FabricState state, BlueprintTree cluster) {
        List<BlueprintTree> volumes = cluster.select(POOL + ".volumes").stream()
                .map(node ->
                        ItemEditor.find(state.volumes(), volume -> volume.id().name(), node))
                .map(volume -> new BlueprintTree()
                        .put("name", volume.id().name())
                        .put("size", Quantity.printDecimal(volume.sizeBytes())))
                .toList();
        cluster.remove(POOL);
        return volumes;
    }

    /// The nodes become standalone hosts, and the SAN disks stay connected to them. The pool is lost.
    @Override
    public void remove(BlueprintTree root, FabricState state, BlueprintTree node) {
        node.select(POOL + ".volumes").forEach(volume -> VolumeEditor.discard(root, state, volume));
        for (BlueprintTree broker : node.select("replicaBroker")) {
            broker.expand("name");
            NameReferences.removeReplicationTo(root, broker.text("name"));
        }
        node.select("nodes").forEach(host -> move(root, state, host, root.at("hosts")));
        for (BlueprintTree storage : storageOf(root, node.text("name"))) {
            storage.put("shared", true).select("volumes").forEach(volume -> volume.remove("csv"));
        }
        NameReferences.remove(root, ItemKind.CLUSTER, node);
    }

    static List<BlueprintTree> storageOf(BlueprintTree root, String cluster) {
        return NameReferences.having(root.select("storage").stream(), "cluster", cluster);
    }

    private static void move(BlueprintTree root, FabricState state, BlueprintTree host, BlueprintTree list) {
        HostEditor.move(root, host, HostEditor.hostOf(state, host).windows().toString(), list);
    }
}
