package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import java.util.Map;
import java.util.stream.IntStream;

/// Edits a network. Its fields are the keys of the blueprint.
final class NetworkEditor implements ItemEditor {

    private static final String DEFAULT_SPEED = "10Gbit/s";

    @Override
    public Map<String, String> read(BlueprintTree root, FabricState state, BlueprintTree node) {
        Network network = ItemEditor.find(state.networks(), one -> one.id().name(), node);
        return Map.of(
                "name", node.text("name"),
                "subnet", network.subnet(),
                "role", !network.usedByCluster() ? "migration" : network.usedForMigration() ? "both" : "cluster",
                "speed", node.has("speed") ? node.text("speed") : DEFAULT_SPEED,
                "rdma", String.valueOf(node.text("rdma").matches("(?i)yes|true")));
    }

    @Override
    public Map<String, String> suggest(BlueprintTree root, FabricState state) {
        String subnet = IntStream.rangeClosed(1, state.networks().size() + 1)
                .mapToObj(number -> "10.0." + number + ".0/24")
                .filter(free -> state.networks().stream()
                        .noneMatch(network -> network.subnet().equals(free)))
                .findFirst()
                .orElseThrow();
        return Map.of(
                "name",
                ItemKind.NETWORK.freeName(root, "Network %d"),
                "subnet",
                subnet,
                "role",
                "both",
                "speed",
                DEFAULT_SPEED,
                "rdma",
                "false");
    }

    @Override
    public void write(ItemEdit edit) {
        edit.copy("name", "subnet", "role", "speed", "rdma");
        edit.attachIfNew("networks");
    }

    @Override
    public void remove(BlueprintTree root, FabricState state, BlueprintTree node) {
        if (root.select("networks").size() == 1) {
            throw EditorRules.refuse("An environment needs at least one network. Edit this one instead.");
        }
        root.removeNodes(NameReferences.having(NameReferences.ofHosts(root, "nics"), "network", node.text("name")));
        NameReferences.remove(root, ItemKind.NETWORK, node);
    }
}
