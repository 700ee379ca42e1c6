package io.faultline.console.values;

import io.faultline.console.rows.KeyValuePairs;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/// A `Dictionary[TKey, TValue]`, whose keys are case-sensitive unlike those of a hashtable.
final class GenericDictionary extends LinkedHashMap<Object, @Nullable Object> implements KeyValuePairs {
    private static final long serialVersionUID = 1L;
}
