package io.faultline.blueprint.edit;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// A site, host or other item of one version of an environment.
///
/// @param index its position among the items of its kind; -1 if it has yet to be added
/// @param values its fields in blueprint notation, including inherited defaults. A list has one name per
///     line, and a flag is `true` or `false`.
public record EnvironmentItem(ItemKind kind, int index, String name, Map<String, String> values) {

    public EnvironmentItem {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    public boolean isNew() {
        return index < 0;
    }

    public String get(String field) {
        return values.getOrDefault(field, "");
    }
}
