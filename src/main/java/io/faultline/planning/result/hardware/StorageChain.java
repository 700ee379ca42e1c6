package io.faultline.planning.result.hardware;

import io.faultline.units.Units;
import java.util.List;

/// The storage of one site, step by step from today's data to what is ordered.
///
/// @param title names the site
/// @param sum the first steps as one sum
/// @param note sentences on the last step; may be empty
public record StorageChain(String title, boolean primarySite, CapacitySum sum, List<Step> steps, String note) {

    /// The headings of [#rows()].
    public static final List<String> COLUMNS = List.of("Step", "Binary", "Decimal");

    public static final String UNITS =
            "Data and volumes are in binary units (TiB), which Windows and scenario files write as TB. "
                    + "Vendors and the bill count in decimal units: 1 TB is 0.91 TiB.";

    /// The kinds of steps in their order. JSON has their names.
    public enum Kind {
        DATA,
        COPIES,
        GROWTH,
        RECOVERY_POINTS,
        HEADROOM,
        ROUNDING,
        RESILIENCY,
        RESERVE,
        DRIVES,
        EXISTING,
        ORDER
    }

    /// One row of the chain.
    ///
    /// @param bytes the subtotal after this step; for drives, existing storage and the order, their own capacity
    public record Step(Kind kind, String label, long bytes) {}

    public boolean has(Kind kind) {
        return steps.stream().anyMatch(step -> step.kind == kind);
    }

    /// Returns the label of each step, with its capacity in binary and in decimal units.
    public List<List<String>> rows() {
        return steps.stream()
                .map(step -> List.of(step.label, binary(step.bytes, sum), decimal(step.bytes)))
                .toList();
    }

    /// Formats a capacity in the binary unit of a sum.
    public static String binary(long bytes, CapacitySum sum) {
        return sum.isInTerabytes()
                ? Units.number((double) bytes / 0x1p40) + " TiB"
                : Units.count(Math.round((double) bytes / 0x1p30)) + " GiB";
    }

    private String decimal(long bytes) {
        return sum.isInTerabytes() || bytes >= 1_000_000_000_000L
                ? Units.number((double) bytes / 1e12) + " TB"
                : Units.count(Math.round((double) bytes / 1e9)) + " GB";
    }
}
