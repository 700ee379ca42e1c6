package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.state.FabricState;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;

/// Translates between the fields of one kind of item and the keys of a normalized blueprint.
interface ItemEditor {

    /// Returns the fields of an item. Values that the blueprint omits come from the state that was read from
    /// it.
    Map<String, String> read(BlueprintTree root, FabricState state, BlueprintTree node);

    /// Returns the fields to suggest for a new item.
    Map<String, String> suggest(BlueprintTree root, FabricState state);

    /// Writes the changed fields, and attaches the node if it is new. All other keys stay as they are.
    void write(ItemEdit edit);

    /// Removes an item, the references to it, and the items that cannot exist without it.
    void remove(BlueprintTree root, FabricState state, BlueprintTree node);

    /// Returns the object of the state that was read from a named node.
    static <T> T find(Collection<T> objects, Function<T, String> name, BlueprintTree node) {
        return objects.stream()
                .filter(object -> name.apply(object).equalsIgnoreCase(node.text("name")))
                .findFirst()
                .orElseThrow();
    }
}
