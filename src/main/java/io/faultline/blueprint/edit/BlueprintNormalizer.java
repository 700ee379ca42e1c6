package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.source.Quantity;
import java.util.stream.Stream;

/// Writes out the short forms and implied items of a blueprint, so that each item has one place and an edit
/// does not change what is implied for the others.
final class BlueprintNormalizer {

    private BlueprintNormalizer() {}

    /// Moves `cluster` into `clusters`.
    static void mergeClusters(BlueprintTree root) {
        if (root.has("cluster")) {
            root.at("clusters").items().addFirst(root.at("cluster"));
            root.remove("cluster");
        }
    }

    /// Normalizes a valid blueprint, with the state that was read from it.
    static void normalize(BlueprintTree root, FabricState state) {
        if (root.select("sites").isEmpty()) {
            root.putList("sites", state.sites().getFirst().id().name());
        }
        if (root.select("networks").isEmpty()) {
            root.putList("networks", state.networks().getFirst().id().name());
        }
        Stream.of(ItemKind.HOST, ItemKind.NETWORK, ItemKind.VOLUME)
                .flatMap(kind -> kind.nodes(root).stream())
                .forEach(node -> node.expand("name"));
        for (BlueprintTree node : root.select("networks")) {
            node.at("subnet")
                    .setScalar(ItemEditor.find(
                                    state.networks(), network -> network.id().name(), node)
                            .subnet());
        }
        state.clusters()
                .forEach(cluster ->
                        root.cluster(cluster).at("name").setScalar(cluster.id().name()));
        root.removeNodes(root.select("storage").stream()
                .filter(storage -> storage.select("volumes").isEmpty())
                .toList());
        state.volumes().forEach(volume -> normalizeVolume(root, volume));
        Stream.of("lines", "clusters", "hosts", "storage", "vms")
                .filter(key -> root.select(key).isEmpty())
                .forEach(root::remove);
    }

    private static void normalizeVolume(BlueprintTree root, Volume volume) {
        ClusterId cluster = volume.cluster();
        if (cluster == null) {
            return;
        }
        String name = volume.id().name();
        if (ItemKind.VOLUME.find(root, name).isEmpty()) {
            BlueprintTree parent = volume.isPooled()
                    ? root.clusters()
                            .get(cluster.index())
                            .at(ClusterEditor.POOL)
                            .setScalar("")
                    : root.at("storage").append().put("name", volume.storage());
            parent.at("volumes").append().put("name", name).put("size", Quantity.print(volume.sizeBytes()));
        }
        NameReferences.having(root.select("storage").stream(), "volumes.name", name)
                .forEach(storage -> storage.at("cluster").setScalar(cluster.name()));
    }
}
