package io.faultline.report.summary;

import io.faultline.advisor.LinkSizing;
import io.faultline.assessment.AssessedDesign;
import io.faultline.assessment.purchase.Purchase;
import io.faultline.assessment.purchase.PurchaseKind;
import io.faultline.assessment.purchase.PurchaseList;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// Writes the purchases of a design in one line. Boot drives count as part of their hosts.
final class PurchaseSummary {

    private PurchaseSummary() {}

    static String of(AssessedDesign design) {
        List<Purchase> purchases = PurchaseList.of(design.design(), design.changes()).stream()
                .filter(purchase -> !purchase.disputed())
                .sorted(Comparator.comparing(Purchase::kind))
                .toList();
        String line = purchases.stream()
                .map(purchase -> describe(purchase, purchases))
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
                count("drive", all, PurchaseKind.CAPACITY_DRIVE, PurchaseKind.CACHE_DRIVE);
            case NETWORK_ADAPTER -> "adapters";
            case SWITCH -> "switches";
            case SHARED_STORAGE, STORAGE, CONVERSION_STORAGE -> "storage";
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
}
