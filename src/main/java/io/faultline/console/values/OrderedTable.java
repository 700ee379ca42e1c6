package io.faultline.console.values;

import java.util.Map;

/// An `[ordered]` hashtable, whose values can also be read by position.
final class OrderedTable extends ScriptTable {
    private static final long serialVersionUID = 1L;

    OrderedTable(Map<?, ?> entries) {
        super(entries);
    }
}
