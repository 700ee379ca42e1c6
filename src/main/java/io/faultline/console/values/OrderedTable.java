package io.faultline.console.values;

import java.util.Map;

/// An `[ordered]` hashtable, whose values can also be read by position.
public final class OrderedTable extends ScriptTable {
    private static final long serialVersionUID = 1L;

    public OrderedTable(Map<?, ?> entries) {
        super(entries);
    }
}
