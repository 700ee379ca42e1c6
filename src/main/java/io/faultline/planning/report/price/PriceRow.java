package io.faultline.planning.report.price;

import io.faultline.advisor.LinkSizing;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Units;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The lines of a bill that share one unit price, such as identical hosts at two sites.
///
/// @param name distinct within the bill
/// @param part has at least one line
public record PriceRow(PriceKey key, String name, BillOfMaterials part) {

    private static final int LONGEST_SPECIFICATION = 80;

    /// Returns the rows of a bill, with the recurring ones last.
    public static List<PriceRow> of(BillOfMaterials bill) {
        List<PurchaseKind> kinds = bill.items().stream().map(BillLine::kind).toList();
        List<PriceRow> rows = bill.items().stream()
                .sorted(Comparator.comparing(BillLine::recurring).thenComparingInt(item -> kinds.indexOf(item.kind())))
                .map(PriceKey::of)
                .distinct()
                .map(key -> bill.part(item -> PriceKey.of(item).equals(key)))
                .map(part -> new PriceRow(PriceKey.of(first(part)), shortName(first(part)), part))
                .toList();
        return distinguish(distinguish(rows, PriceRow::longerName), row -> row.key.name());
    }

    private static BillLine first(BillOfMaterials part) {
        return part.items().getFirst();
    }

    private String longerName() {
        if (first(part).kind() == PurchaseKind.SWITCH) {
            return PurchaseKind.SWITCH.title() + ", " + first(part).specification();
        }
        return part.items().size() > 1 ? name : name + ", " + site(first(part));
    }

    private static String site(BillLine item) {
        String title = item.site().title();
        return item.site() == BillLine.Site.AZURE ? title : title.toLowerCase(Locale.ROOT);
    }

    private static List<PriceRow> distinguish(List<PriceRow> rows, Function<PriceRow, String> longerName) {
        List<String> names = rows.stream().map(PriceRow::name).toList();
        return rows.stream()
                .map(row -> Collections.frequency(names, row.name) == 1
                        ? row
                        : new PriceRow(row.key, longerName.apply(row), row.part))
                .toList();
    }

    /// Names what a price mostly depends on.
    public static String shortName(BillLine item) {
        if (item.kind() == PurchaseKind.OWN) {
            return item.name();
        }
        BillLine.Sizes sizes = item.sizes();
        String detail = switch (item.kind()) {
            case PROJECT, APPLICATION_INSTANCE, PROCESSOR -> ": " + item.specification();
            case DATACENTER_LICENSE, STANDARD_LICENSE -> ", two-core pack";
            case MEMORY -> ", per GB";
            case SHARED_STORAGE, STORAGE, CONVERSION_STORAGE -> item.isQuantified() ? ", per decimal TB" : ", per TB";
            case HOST ->
                (sizes.cores() > 0 ? ", " + sizes.sockets() + " × " + sizes.cores() / sizes.sockets() + " cores" : "")
                        + (sizes.bytes() > 0 ? ", " + Phrases.size(sizes.bytes()) : "");
            case CAPACITY_DRIVE, CACHE_DRIVE -> sizes.drive().isEmpty() ? "" : ", " + sizes.drive();
            default -> sizes.bitsPerSecond() > 0 ? ", " + LinkSizing.format(sizes.bitsPerSecond()) : "";
        };
        return item.kind().title() + detail;
    }

    /// Returns the full specifications that the name does not already give; empty if they are too long for a row.
    public String specification() {
        String all = part.items().stream()
                .map(BillLine::specification)
                .filter(text -> !name.contains(text))
                .distinct()
                .collect(Collectors.joining("; "));
        return all.length() <= LONGEST_SPECIFICATION ? all : "";
    }

    /// Returns where the quantity goes, such as `2 primary, 1 second site`; empty if the name says so.
    private String sites() {
        boolean counted = count(false) > 0;
        Map<String, Long> bySite = part.items().stream()
                .filter(item -> !counted || (!item.disputed() && item.quantity() > 0))
                .collect(Collectors.groupingBy(
                        PriceRow::site, LinkedHashMap::new, Collectors.summingLong(BillLine::quantity)));
        String text = bySite.entrySet().stream()
                .map(site -> (counted && bySite.size() > 1 ? Units.count(site.getValue()) + " " : "") + site.getKey())
                .collect(Collectors.joining(", "))
                .replace(" site, ", ", ");
        return name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)) ? "" : text;
    }

    /// Returns `per month` for a recurring price; otherwise empty.
    public String period() {
        return first(part).recurring() ? "per " + part.period() : "";
    }

    /// Returns what one price pays for, such as `per VM and month`.
    public String unit() {
        BillLine item = first(part);
        if (item.kind() == PurchaseKind.AZURE_RESOURCES) {
            return period() + " for all VMs";
        }
        String unit = item.kind().isLicense() ? "two-core pack" : item.kind().unit();
        return "per " + unit + (item.recurring() ? " and " + part.period() : "");
    }

    /// Returns the remarks beside the name; may be empty.
    public String remarks(boolean withSites) {
        return Stream.of(withSites && first(part).kind() != PurchaseKind.OWN ? sites() : "", period(), omission())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /// Returns the price of the kind of item if it applies for lack of one for this specification.
    public Optional<BigDecimal> fallbackPrice() {
        return part.unitPrice(first(part)).filter(_ -> part.hasFallbackPrice(first(part)));
    }

    /// Returns the quantity that counts toward the total.
    public String quantity() {
        PurchaseKind kind = first(part).kind();
        return count(false) == 0 ? "–" : Units.count(count(false)) + (kind.isCapacity() ? " " + kind.unit() : "");
    }

    /// Returns the quantity as a factor, with what it leaves out.
    String multiplier() {
        String omitted = omission();
        return count(false) == 0 ? omitted : "× " + quantity() + (omitted.isEmpty() ? "" : ", " + omitted);
    }

    /// Says what the quantity and the amount leave out; may be empty.
    public String omission() {
        String more = count(false) > 0 ? " more" : "";
        if (part.items().stream().anyMatch(item -> item.quantity() == 0)) {
            return more.isEmpty() ? "quantity unknown" : "plus an unknown quantity";
        }
        return count(true) == 0 ? "" : Units.count(count(true)) + more + " to confirm, not in the total";
    }

    private long count(boolean disputed) {
        return part.items().stream()
                .filter(item -> item.disputed() == disputed)
                .mapToLong(BillLine::quantity)
                .sum();
    }
}
