package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.state.FabricState;
import java.util.Map;

/// Edits a site, whose only field is `name`.
final class SiteEditor implements ItemEditor {

    @Override
    public Map<String, String> read(BlueprintTree root, FabricState state, BlueprintTree node) {
        return Map.of("name", node.scalar());
    }

    @Override
    public Map<String, String> suggest(BlueprintTree root, FabricState state) {
        return Map.of("name", ItemKind.SITE.freeName(root, "Site%d"));
    }

    @Override
    public void write(ItemEdit edit) {
        edit.node().setScalar(edit.get("name"));
        edit.attachIfNew("sites");
    }

    @Override
    public void remove(BlueprintTree root, FabricState state, BlueprintTree node) {
        if (root.select("sites").size() == 1) {
            throw EditorRules.refuse("An environment needs at least one site. Rename this one instead.");
        }
        for (BlueprintTree host : ItemKind.HOST.nodes(root)) {
            if (HostEditor.hostOf(state, host).site().name().equals(node.scalar())) {
                new HostEditor().remove(root, state, host);
            }
        }
        root.removeNodes(NameReferences.having(root.select("lines").stream(), "between", node.scalar()));
        NameReferences.remove(root, ItemKind.SITE, node);
    }
}
