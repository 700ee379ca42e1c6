package io.faultline.planning.report.summary;

import io.faultline.advisor.LinkSizing;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.BillLine.Sizes;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the purchases of a design in one line.
public final class PurchaseSummary {

    private PurchaseSummary() {}

    /// Names every kind of purchase, such as `3 hosts (16 cores, 192 GB), licenses`.
    public static String of(DesignResult design, boolean withSizes) {
        List<BillLine> lines = listed(design);
        String text = lines.stream()
                .map(line -> describe(line, lines, withSizes))
                .distinct()
                .collect(Collectors.joining(", "));
        if (text.isEmpty()) {
            return design.questions().isEmpty() ? "No purchases" : "No purchases so far";
        }
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /// Returns the line without sizes, for a place that has no heading.
    public static String labeled(DesignResult design) {
        return (listed(design).isEmpty() ? "" : "Purchases: ") + of(design, false);
    }

    private static List<BillLine> listed(DesignResult design) {
        return design.bill().lines().stream()
                .filter(line -> !line.disputed() && line.kind() != PurchaseKind.BOOT_DRIVE)
                .sorted(Comparator.comparing(BillLine::kind))
                .toList();
    }

    /// Names the purchases that no required change names; empty if there are none.
    public static String implied(DesignResult design) {
        return design.bill().lines().stream()
                .filter(line -> line.flags().contains(BillLine.Flag.IMPLIED))
                .map(PurchaseSummary::implied)
                .collect(Collectors.joining("; "));
    }

    private static String implied(BillLine line) {
        String where = line.primarySite() ? "" : " at the second site";
        long count = line.quantity();
        return switch (line.kind()) {
            case AZURE_PROTECTION ->
                "Site Recovery" + (count > 0 ? " for " + Plural.of(count, "VM") : "")
                        + ", monthly, with its Azure storage and the Azure VMs during a failover";
            case STORAGE -> line.ranked() == 0 ? line.specification() : count + " TB of storage" + where;
            case HOST -> describe(line, List.of(line), true) + where;
            case SWITCH -> (count > 0 ? Plural.of(count, "switch", "switches") : "switches") + where;
            case CONVERSION_STORAGE -> (count > 0 ? count + " TB of " : "") + "temporary storage for the conversion";
            case SHARED_STORAGE -> (count > 0 ? count + " TB of " : "") + "shared storage" + where;
            default ->
                line.kind().title()
                        + (count > 0 ? " (" + line.kind().measure(count).orElseThrow() + ")" : "")
                        + where
                        + (line.disputed() ? ", if your reseller confirms that the replica hosts need licenses" : "");
        };
    }

    private static String describe(BillLine line, List<BillLine> all, boolean withSizes) {
        String noun = line.kind().noun();
        List<BillLine> alike = all.stream()
                .filter(other -> other.kind() == line.kind() || (isDrive(other) && isDrive(line)))
                .toList();
        long sum = alike.stream().allMatch(BillLine::isQuantified)
                ? alike.stream().mapToLong(BillLine::quantity).sum()
                : 0;
        String counted = sum > 0 ? Plural.of(sum, noun) : noun + "s";
        long speed = line.sizes().bitsPerSecond();
        return switch (line.kind()) {
            case HOST -> counted + (withSizes ? hostSizes(alike) : "");
            case CAPACITY_DRIVE, CACHE_DRIVE -> counted;
            case MEMORY -> (sum > 0 ? Units.count(sum) + " GB more " : "") + noun;
            case WAN_LINK -> speed > 0 ? LinkSizing.format(speed) + " link" : noun;
            default -> noun;
        };
    }

    private static boolean isDrive(BillLine line) {
        return line.kind() == PurchaseKind.CAPACITY_DRIVE || line.kind() == PurchaseKind.CACHE_DRIVE;
    }

    /// Returns the cores and memory of one host, as ranges if the hosts differ.
    private static String hostSizes(List<BillLine> hosts) {
        String sizes = Stream.of(
                        range(hosts, Sizes::cores, "cores"),
                        range(hosts, size -> Math.ceilDiv(size.bytes(), 1L << 30), "GB"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
        return sizes.isEmpty() ? "" : " (" + sizes + ")";
    }

    private static Optional<String> range(List<BillLine> hosts, ToLongFunction<Sizes> figure, String unit) {
        var values = hosts.stream().map(BillLine::sizes).mapToLong(figure).summaryStatistics();
        String upper = values.getMax() > values.getMin() ? "–" + Units.count(values.getMax()) : "";
        return values.getMin() == 0 ? Optional.empty() : Optional.of(Units.count(values.getMin()) + upper + " " + unit);
    }
}
