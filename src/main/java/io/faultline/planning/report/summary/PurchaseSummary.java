package io.faultline.planning.report.summary;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.TargetHardware;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.BillLine.Sizes;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the bill of a design in one line, or in one for each site.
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

    /// Says what the new hosts are for and whether the VMs leave VMware, where the line does not; may be empty.
    public static String purpose(DesignResult design) {
        List<BillLine> hosts = listed(design).stream()
                .filter(line -> line.kind() == PurchaseKind.HOST)
                .toList();
        boolean vmware = design.conditions().stream().anyMatch(one -> one.kind() == DesignCondition.Kind.CONVERSION);
        int existing = design.hostsToday().orElse(0);
        String use = "";
        if (!hosts.isEmpty() && hosts.stream().noneMatch(line -> line.site() == BillLine.Site.PRIMARY)) {
            use = "The new hosts are at the second site.";
        } else if (!hosts.isEmpty()
                && existing > 0
                && design.scenario().target().is(TargetHardware.Strategy.REPLACE)) {
            use = "Replaces today's " + Plural.of(existing, "host") + ".";
        }
        return (use + (vmware ? " The VMs move from VMware." : "")).strip();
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

    /// Returns what the bill orders for each location.
    public static List<String> orders(DesignResult design) {
        Map<String, String> bySite = design.bill().lines().stream()
                .sorted(Comparator.comparing(BillLine::site))
                .collect(Collectors.groupingBy(
                        BillLine::location,
                        LinkedHashMap::new,
                        Collectors.mapping(PurchaseSummary::order, Collectors.joining("; "))));
        boolean onlyPrimary = bySite.keySet().equals(Set.of(BillLine.Site.PRIMARY.title()));
        return bySite.entrySet().stream()
                .map(site -> (onlyPrimary ? "" : site.getKey() + ": ") + site.getValue() + ".")
                .toList();
    }

    /// Lowers the first letter, unless it starts an abbreviation such as SAN.
    private static String inSentence(String text) {
        return text.length() > 1 && Character.isLowerCase(text.charAt(1)) ? Phrases.lowerFirst(text) : text;
    }

    private static String order(BillLine line) {
        long count = line.quantity();
        String amount = line.kind().measure(count).orElse(Units.count(count));
        String item = line.kind().isLicense()
                ? line.kind().title()
                : inSentence(line.kind().title());
        String details = " (" + inSentence(line.specification()) + ")";
        if (!line.isQuantified()) {
            return item + details + ", quantity unknown";
        }
        return switch (line.kind()) {
            case DATACENTER_LICENSE, STANDARD_LICENSE ->
                item + " (" + amount + ")"
                        + (line.disputed() ? ", if your reseller confirms that the replica hosts need licenses" : "");
            case AZURE_PROTECTION -> "Site Recovery for " + Plural.of(count, "VM") + ", monthly";
            case AZURE_RESOURCES, AZURE_ADOPTION -> line.kind().title();
            case SECOND_SITE, BACKUP, PROJECT -> inSentence(line.specification());
            case APPLICATION_INSTANCE, WITNESS -> inSentence(line.isMain() ? line.specification() : line.name());
            case MEMORY -> amount + " more memory" + details;
            case BOOT_DRIVE -> Plural.of(count, item);
            case SWITCH ->
                Plural.of(count, "switch", "switches") + " ("
                        + LinkSizing.format(line.sizes().bitsPerSecond()) + ")";
            case WAN_LINK -> item + details;
            // The storage of a host starts with its size.
            case STORAGE -> line.ranked() == 0 ? line.specification() : amount + " of " + item + details;
            default -> (line.kind().isCapacity() ? amount + " of " + item : Plural.of(count, item)) + details;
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
            case APPLICATION_INSTANCE -> line.isMain() ? noun : inSentence(line.name());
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
