package io.faultline.report.summary;

import io.faultline.advisor.LinkSizing;
import io.faultline.assessment.purchase.Purchase;
import io.faultline.assessment.purchase.PurchaseKind;
import io.faultline.assessment.purchase.PurchaseList;
import io.faultline.result.DesignResult;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the purchases of a design in one line. Boot drives count as part of their hosts.
public final class PurchaseSummary {

    private static final Pattern CORES = Pattern.compile("(?:(\\d+) (?:sockets?[^,×]* )?× )?(\\d+) cores");

    private PurchaseSummary() {}

    public static String of(DesignResult design, boolean withSizes) {
        List<Purchase> purchases = PurchaseList.of(design.design(), design.changes()).stream()
                .filter(purchase -> !purchase.disputed())
                .sorted(Comparator.comparing(Purchase::kind))
                .toList();
        String line = purchases.stream()
                .map(purchase -> describe(purchase, purchases)
                        + (withSizes && purchase.kind() == PurchaseKind.HOST ? hostSizes(purchases) : ""))
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        if (line.isEmpty()) {
            return design.questions().isEmpty() ? "No purchases" : "No purchases so far";
        }
        return Character.toUpperCase(line.charAt(0)) + line.substring(1);
    }

    private static String describe(Purchase purchase, List<Purchase> all) {
        return switch (purchase.kind()) {
            case SECOND_SITE -> "second site";
            case AZURE_ADOPTION, AZURE_PROTECTION -> "Site Recovery";
            case HOST -> count("host", all, PurchaseKind.HOST);
            case BOOT_DRIVE -> "";
            case PROCESSOR -> "processors";
            case MEMORY -> {
                long gigabytes = sum(all, PurchaseKind.MEMORY);
                yield (gigabytes > 0 ? Units.count(gigabytes) + " GB " : "") + "memory";
            }
            case CAPACITY_DRIVE, CACHE_DRIVE ->
                count("S2D drive", all, PurchaseKind.CAPACITY_DRIVE, PurchaseKind.CACHE_DRIVE);
            case NETWORK_ADAPTER -> "adapters";
            case SWITCH -> "switches";
            case SHARED_STORAGE, STORAGE -> "storage";
            case CONVERSION_STORAGE -> "conversion storage";
            case WAN_LINK -> purchase.size() > 0 ? LinkSizing.format(purchase.size()) + " link" : "WAN link";
            case DATACENTER_LICENSE, STANDARD_LICENSE -> "licenses";
            case APPLICATION_INSTANCE -> "second instance";
            case BACKUP -> "off-site backup";
            case PROJECT -> "project work";
            case WITNESS -> "witness";
        };
    }

    private static String count(String noun, List<Purchase> all, PurchaseKind... kinds) {
        long quantity = sum(all, kinds);
        return quantity > 0 ? Plural.of(quantity, noun) : noun + "s";
    }

    /// Returns the quantity of these kinds at all sites; 0 if a part of it is not known.
    private static long sum(List<Purchase> all, PurchaseKind... kinds) {
        List<Purchase> lines = all.stream()
                .filter(purchase -> List.of(kinds).contains(purchase.kind()))
                .toList();
        return lines.stream().allMatch(Purchase::isQuantified)
                ? lines.stream().mapToLong(Purchase::quantity).sum()
                : 0;
    }

    /// Returns the cores and memory of one host, as ranges if the hosts differ.
    private static String hostSizes(List<Purchase> all) {
        List<Purchase> hosts = all.stream()
                .filter(purchase -> purchase.kind() == PurchaseKind.HOST)
                .toList();
        String sizes = Stream.of(
                        range(hosts, PurchaseSummary::cores, "cores"), range(hosts, host -> host.size() >> 30, "GB"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
        return sizes.isEmpty() ? "" : " (" + sizes + ")";
    }

    private static long cores(Purchase host) {
        Matcher found = CORES.matcher(host.specification());
        return found.find()
                ? Long.parseLong(Objects.requireNonNullElse(found.group(1), "1")) * Long.parseLong(found.group(2))
                : 0;
    }

    private static Optional<String> range(List<Purchase> hosts, ToLongFunction<Purchase> figure, String unit) {
        var values = hosts.stream().mapToLong(figure).summaryStatistics();
        String upper = values.getMax() > values.getMin() ? "–" + Units.count(values.getMax()) : "";
        return values.getMin() == 0 ? Optional.empty() : Optional.of(Units.count(values.getMin()) + upper + " " + unit);
    }
}
