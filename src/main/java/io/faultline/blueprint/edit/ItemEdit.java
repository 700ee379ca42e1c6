package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.state.FabricState;
import java.util.Map;
import java.util.stream.Stream;

/// The new values of one item, and the copy of the blueprint that they are written to.
///
/// @param state the environment before the edit
/// @param node the item in `root`; not yet attached if it is new
/// @param changes the fields that differ from those of `item`
record ItemEdit(
        BlueprintTree root, FabricState state, BlueprintTree node, EnvironmentItem item, Map<String, String> changes) {

    String get(String field) {
        return changes.getOrDefault(field, item.get(field));
    }

    /// Returns whether any of the fields has to be written.
    boolean changed(String... fields) {
        return item.isNew() || Stream.of(fields).anyMatch(changes::containsKey);
    }

    /// Writes changed fields to the keys of the same name.
    void copy(String... fields) {
        Stream.of(fields).filter(this::changed).forEach(field -> set(field, get(field)));
    }

    /// Sets a key to a scalar and keeps its position; an empty text removes it.
    void set(String key, String value) {
        if (value.isEmpty() || node.text(key).isEmpty()) {
            node.put(key, value);
        } else {
            node.at(key).setScalar(value);
        }
    }

    void attachIfNew(String section) {
        if (item.isNew()) {
            root.at(section).items().add(node);
        }
    }

    /// Returns the item that a field names.
    BlueprintTree require(ItemKind kind, String name) {
        return kind.find(root, name)
                .orElseThrow(() -> EditorRules.refuse("Select an existing " + kind.noun() + ", or add one first."));
    }
}
