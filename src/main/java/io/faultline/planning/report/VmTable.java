package io.faultline.planning.report;

import java.util.List;

/// Each VM of an environment with its host, tier, size and failure results.
public record VmTable(List<String> columns, List<List<Value>> rows) {

    public static final Value UNKNOWN = new Text("");

    public sealed interface Value {}

    /// A cell with text.
    ///
    /// @param text empty if the value is unknown
    public record Text(String text) implements Value {}

    public record Amount(double amount) implements Value {}

    @Override
    public String toString() {
        return "table of " + rows.size() + " VMs";
    }
}
