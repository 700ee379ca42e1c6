package io.faultline.report.price;

import io.faultline.assessment.purchase.PurchaseKind;
import io.faultline.report.BillOfMaterials;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The lines of a bill that share one unit price, such as identical hosts at two sites.
///
/// @param name distinct within the bill
/// @param items at least one
public record PriceRow(PriceKey key, String name, List<BillOfMaterials.Item> items) {

    private static final int LONGEST_SPECIFICATION = 80;
    private static final Pattern SIZE = Pattern.compile("(\\d+ × )?\\d[\\d.,]* (cores|[GT]B|[MG]bit/s)|SSD|HDD|NVMe");

    /// Returns the rows of a bill, with the recurring ones last.
    public static List<PriceRow> of(BillOfMaterials bill) {
        List<String> kinds =
                bill.items().stream().map(BillOfMaterials.Item::title).toList();
        Map<PriceKey, List<BillOfMaterials.Item>> groups = bill.items().stream()
                .sorted(Comparator.comparing(BillOfMaterials.Item::recurring)
                        .thenComparingInt(item -> kinds.indexOf(item.title())))
                .collect(Collectors.groupingBy(PriceKey::of, LinkedHashMap::new, Collectors.toList()));
        List<PriceRow> rows = groups.entrySet().stream()
                .map(group ->
                        new PriceRow(group.getKey(), shortName(group.getValue().getFirst()), group.getValue()))
                .toList();
        return distinguish(
                distinguish(
                        rows,
                        row -> row.items.size() > 1
                                ? row.name
                                : row.name + ", " + row.items.getFirst().site().toLowerCase(Locale.ROOT)),
                row -> row.key.name());
    }

    private static List<PriceRow> distinguish(List<PriceRow> rows, Function<PriceRow, String> longerName) {
        List<String> names = rows.stream().map(PriceRow::name).toList();
        return rows.stream()
                .map(row -> Collections.frequency(names, row.name) == 1
                        ? row
                        : new PriceRow(row.key, longerName.apply(row), row.items))
                .toList();
    }

    /// Keeps the part of the specification on which a price mostly depends.
    private static String shortName(BillOfMaterials.Item item) {
        String title = item.title().replace(" (to confirm)", "");
        if (Character.isDigit(item.unit().charAt(0))) {
            return title + ", " + item.unit();
        }
        if (title.equals(PurchaseKind.PROJECT.title())
                || title.equals(PurchaseKind.APPLICATION_INSTANCE.title())
                || title.equals(PurchaseKind.PROCESSOR.title())) {
            return title + ": " + item.specification();
        }
        if (isCapacity(item)) {
            return title + ", per " + (item.unit().equals("TB") && item.note().contains("decimal TB") ? "decimal " : "")
                    + item.unit();
        }
        return title
                + SIZE.matcher(item.specification().replaceAll(" sockets?[^,×]* ×", " ×"))
                        .results()
                        .map(MatchResult::group)
                        .filter(size -> !(title.equals(PurchaseKind.HOST.title()) && size.endsWith("bit/s")))
                        .distinct()
                        .map(size -> ", " + size)
                        .collect(Collectors.joining());
    }

    private static boolean isCapacity(BillOfMaterials.Item item) {
        return List.of("GB", "TB").contains(item.unit());
    }

    /// Returns the full specifications that the name does not already give; empty if they are too long for a row.
    public String specification() {
        String all = items.stream()
                .map(BillOfMaterials.Item::specification)
                .filter(text -> !name.contains(text))
                .distinct()
                .collect(Collectors.joining("; "));
        return all.length() <= LONGEST_SPECIFICATION ? all : "";
    }

    /// Returns where the quantity goes, such as `2 primary, 1 second site`; empty if the name says so.
    private String sites() {
        boolean counted = count(false) > 0;
        Map<String, Long> bySite = items.stream()
                .filter(item -> !counted || (!item.disputed() && item.quantity() > 0))
                .collect(Collectors.groupingBy(
                        item -> item.site().equals("Azure")
                                ? item.site()
                                : item.site().toLowerCase(Locale.ROOT),
                        LinkedHashMap::new,
                        Collectors.summingLong(BillOfMaterials.Item::quantity)));
        String text = bySite.entrySet().stream()
                .map(site -> (counted && bySite.size() > 1 ? Units.count(site.getValue()) + " " : "") + site.getKey())
                .collect(Collectors.joining(", "))
                .replace(" site, ", ", ");
        return name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)) ? "" : text;
    }

    /// Returns the remarks beside the name; may be empty.
    public String remarks(boolean withSites) {
        return Stream.of(withSites ? sites() : "", isRecurring() ? "recurring" : "", omission())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }

    public boolean isRecurring() {
        return items.getFirst().recurring();
    }

    /// Returns the price of the kind of item if it applies for lack of one for this specification.
    public Optional<BigDecimal> fallbackPrice() {
        return items.getFirst().unitPrice().filter(_ -> items.getFirst().fallbackPrice());
    }

    /// Returns the quantity that counts toward the total.
    public String quantity() {
        long count = count(false);
        return count == 0
                ? "–"
                : Units.count(count)
                        + (isCapacity(items.getFirst()) ? " " + items.getFirst().unit() : "");
    }

    /// Says what the quantity and the amount leave out; may be empty.
    public String omission() {
        String more = count(false) > 0 ? " more" : "";
        if (items.stream().anyMatch(item -> item.quantity() == 0)) {
            return more.isEmpty() ? "quantity unknown" : "plus an unknown quantity";
        }
        return count(true) == 0 ? "" : Units.count(count(true)) + more + " to confirm, not in the total";
    }

    private long count(boolean disputed) {
        return items.stream()
                .filter(item -> item.disputed() == disputed)
                .mapToLong(BillOfMaterials.Item::quantity)
                .sum();
    }

    public Optional<BigDecimal> amount() {
        return new BillOfMaterials("", "", items, "").total();
    }

    /// Says why the total of a bill is partial, such as `2 items not priced`; empty if it is complete.
    public static String gaps(BillOfMaterials bill) {
        long unpriced = of(bill).stream()
                .filter(row -> row.items.getFirst().unitPrice().isEmpty())
                .count();
        if (unpriced > 0) {
            return Plural.of(unpriced, "item") + " not priced";
        }
        return bill.lacking().isEmpty() ? "" : "partial";
    }

    /// Formats an amount without rounding it, and without decimals if it is whole.
    public static String format(BigDecimal amount) {
        String pattern = amount.stripTrailingZeros().scale() > 0 ? "#,##0.00##" : "#,##0";
        return new DecimalFormat(pattern, DecimalFormatSymbols.getInstance(Locale.ROOT)).format(amount);
    }
}
