package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.source.Quantity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Edits a volume. Its `type` selects the fields that say where it is:
///
/// - `san`: a disk of the array `server` that no cluster uses yet
/// - `cluster`: a disk of the array `server` that belongs to `cluster`
/// - `share`: an SMB share of the file server `server`
/// - `local`: a disk of `host`
/// - `pool`: a Storage Spaces Direct volume of `cluster`; an empty `resiliency` is the pool's default
final class VolumeEditor implements ItemEditor {

    @Override
    public Map<String, String> read(BlueprintTree root, FabricState state, BlueprintTree node) {
        Volume volume = volumeOf(state, node);
        ClusterId cluster = volume.cluster();
        HostId owner = volume.coordinator();
        Map<String, String> values = new TreeMap<>(defaultLocation(root));
        values.put("name", volume.id().name());
        values.put("size", Quantity.printDecimal(volume.sizeBytes()));
        values.put("fileSystem", volume.fileSystem().toString());
        values.put("resiliency", node.text("resiliency"));
        if (cluster != null) {
            values.putAll(Map.of("type", volume.isPooled() ? "pool" : "cluster", "cluster", cluster.name()));
        } else if (owner != null) {
            values.putAll(Map.of("type", "local", "host", owner.name()));
        } else {
            values.put("type", volume.share() ? "share" : "san");
        }
        if (!volume.isPooled()) {
            values.put("bandwidth", Quantity.printDecimal((long) volume.bytesPerSecond()) + "/s");
            if (cluster != null || owner == null) {
                values.put("server", volume.storage());
            }
        }
        return values;
    }

    @Override
    public Map<String, String> suggest(BlueprintTree root, FabricState state) {
        boolean pooled = state.clusters().stream()
                .limit(1)
                .anyMatch(cluster -> state.storage().poolOf(cluster.id()).isPresent());
        Map<String, String> values = new TreeMap<>(defaultLocation(root));
        values.put(
                "name",
                ItemKind.VOLUME.freeName(
                        root, pooled ? "Volume%d" : state.clusters().isEmpty() ? "Disk%d" : "CSV%d"));
        values.put("type", pooled ? "pool" : state.clusters().isEmpty() ? "san" : "cluster");
        values.putAll(Map.of("size", "1TB", "fileSystem", pooled ? "ReFS" : "NTFS", "resiliency", ""));
        return values;
    }

    private static Map<String, String> defaultLocation(BlueprintTree root) {
        String cluster = ItemKind.CLUSTER.names(root).stream().findFirst().orElse("");
        String server = ClusterEditor.storageOf(root, cluster).stream()
                .map(storage -> storage.text("name"))
                .findFirst()
                .orElse("SAN1");
        String host = ItemKind.HOST.names(root).stream().findFirst().orElse("");
        return Map.of("server", server, "cluster", cluster, "host", host, "bandwidth", "2GB/s");
    }

    @Override
    public void write(ItemEdit edit) {
        boolean pooled = edit.get("type").equals("pool");
        List<String> keys = List.of("name", "size", "fileSystem", pooled ? "resiliency" : "bandwidth");
        keys.forEach(edit::copy);
        if (edit.changed("resiliency") && !edit.get("resiliency").contains("accelerated")) {
            edit.node().remove("mirrorSize");
        }
        if (edit.changed("type", "cluster", "host")) {
            if (!edit.item().isNew() && (!pooled || edit.changed("cluster"))) {
                requireAnotherVolume(edit.state(), edit.item().name());
            }
            // The defaults and the allowed keys depend on the type.
            edit.node().remove("coordinator", "csv", "mirrorSize", "thin", "resiliency", "bandwidth");
            keys.forEach(key -> edit.set(key, edit.get(key)));
            edit.root().removeNodes(List.of(edit.node()));
            (pooled ? pool(edit) : storage(edit)).at("volumes").items().add(edit.node());
        } else if (edit.changed("server")) {
            edit.root().select("storage").stream()
                    .filter(storage -> storage.select("volumes").contains(edit.node()))
                    .forEach(storage -> storage.at("name").setScalar(edit.get("server")));
        }
    }

    private static BlueprintTree pool(ItemEdit edit) {
        BlueprintTree pool = edit.require(ItemKind.CLUSTER, edit.get("cluster")).at(ClusterEditor.POOL);
        if (!pool.has("volumes")) {
            throw EditorRules.refuse(
                    "Storage Spaces Direct is not enabled on " + edit.get("cluster") + ". Edit the cluster first.");
        }
        return pool;
    }

    /// Returns the entry of `storage` for the volume's location, after adding it if there is none.
    private static BlueprintTree storage(ItemEdit edit) {
        Map.Entry<String, String> location = switch (edit.get("type")) {
            case "local" ->
                Map.entry("host", edit.require(ItemKind.HOST, edit.get("host")).text("name"));
            case "cluster" ->
                Map.entry(
                        "cluster",
                        edit.require(ItemKind.CLUSTER, edit.get("cluster")).text("name"));
            case "share" -> Map.entry("share", "true");
            case "san" -> Map.entry("shared", "true");
            default -> throw EditorRules.refuse("Select a type of storage.");
        };
        String name = edit.get("type").equals("local") ? "Disks of " + edit.get("host") : edit.get("server");
        return NameReferences.having(edit.root().select("storage").stream(), "name", name).stream()
                .filter(storage -> storage.text(location.getKey()).equalsIgnoreCase(location.getValue()))
                .findFirst()
                .orElseGet(() -> edit.root()
                        .at("storage")
                        .append()
                        .put("name", name)
                        .put(location.getKey(), location.getValue()));
    }

    @Override
    public void remove(BlueprintTree root, FabricState state, BlueprintTree node) {
        requireAnotherVolume(state, node.text("name"));
        discard(root, state, node);
    }

    /// The reader would give a cluster without storage a default volume.
    private static void requireAnotherVolume(FabricState state, String name) {
        for (Cluster cluster : state.clusters()) {
            List<String> volumes = state.volumes().stream()
                    .filter(volume -> cluster.id().equals(volume.cluster()))
                    .map(volume -> volume.id().name())
                    .toList();
            if (volumes.equals(List.of(name))
                    && state.storage().poolOf(cluster.id()).isEmpty()) {
                throw EditorRules.refuse(name + " is the only storage of " + cluster.id()
                        + ". Add another volume or enable Storage Spaces Direct first.");
            }
        }
    }

    /// Removes a volume with the VMs and the disk witness that are stored on it.
    static void discard(BlueprintTree root, FabricState state, BlueprintTree node) {
        VolumeId id = volumeOf(state, node).id();
        for (BlueprintTree vm : root.select("vms")) {
            if (VmEditor.vmOf(state, vm).spec().volumes().contains(id)) {
                NameReferences.remove(root, ItemKind.VM, vm);
            }
        }
        root.removeNodes(NameReferences.having(NameReferences.diskWitnesses(root), "name", id.name()));
        NameReferences.remove(root, ItemKind.VOLUME, node);
    }

    private static Volume volumeOf(FabricState state, BlueprintTree node) {
        return ItemEditor.find(state.volumes(), volume -> volume.id().name(), node);
    }
}
