package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.state.FabricState;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Edits a WAN link between the sites `from` and `to`. An empty `speed` is that of the network adapters.
final class WanLinkEditor implements ItemEditor {

    @Override
    public Map<String, String> read(BlueprintTree root, FabricState state, BlueprintTree node) {
        SiteLine line = state.places().lines().get(root.select("lines").indexOf(node));
        return Map.of(
                "from", line.one().name(),
                "to", line.other().name(),
                "speed", node.text("speed"),
                "latency", line.plan().line().latencyMillis() + "ms",
                "loss", String.valueOf(line.plan().line().lossPercent()));
    }

    @Override
    public Map<String, String> suggest(BlueprintTree root, FabricState state) {
        List<SiteId> sites = state.sites().stream().map(site -> site.id()).toList();
        for (SiteId to : sites) {
            for (SiteId from : sites.subList(0, to.index())) {
                if (state.places().lines().stream().noneMatch(line -> line.joins(from, to))) {
                    return Map.of(
                            "from", from.name(), "to", to.name(), "speed", "100Mbit/s", "latency", "20ms", "loss", "0");
                }
            }
        }
        throw EditorRules.refuse(
                sites.size() == 1
                        ? "A WAN link connects two sites. Add a second site first."
                        : "All sites are already linked. Edit a link, or add a site first.");
    }

    @Override
    public void write(ItemEdit edit) {
        if (edit.changed("from", "to")) {
            edit.node()
                    .putItems(
                            "between",
                            Stream.of("from", "to")
                                    .map(end -> new BlueprintTree().setScalar(edit.get(end)))
                                    .toList());
        }
        edit.copy("speed", "latency", "loss");
        edit.attachIfNew("lines");
    }

    @Override
    public void remove(BlueprintTree root, FabricState state, BlueprintTree node) {
        NameReferences.remove(root, ItemKind.WAN_LINK, node);
    }
}
