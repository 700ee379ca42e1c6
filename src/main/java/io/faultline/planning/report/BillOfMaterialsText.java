package io.faultline.planning.report;

import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The table and the total of a bill of materials, as the record and the pages word them.
public final class BillOfMaterialsText {

    static final String FALLBACK_NOTE = "Fallback price: none was entered for this specification.";

    private BillOfMaterialsText() {}

    /// Returns every item with its note. Without prices, the table has no columns for them.
    public static ReportBlock.Table table(BillOfMaterials bill) {
        List<TableRow> rows = bill.items().stream()
                .map(item -> new TableRow(cells(bill, item, name(item)), Optional.empty(), note(item)))
                .toList();
        return new ReportBlock.Table(columns(bill), rows);
    }

    static List<String> columns(BillOfMaterials bill) {
        return List.of("Item", "Site", "Quantity", "Unit price", "Amount").subList(0, bill.hasPrices() ? 5 : 3);
    }

    static String name(BillLine item) {
        return item.title()
                + (item.recurring() ? " (recurring)" : "")
                + (item.specification().isEmpty() ? "" : ": " + item.specification());
    }

    private static String note(BillLine item) {
        return (item.note() + " " + item.priceHint()).strip();
    }

    /// Returns the note of an item with the remarks on its price.
    static String note(BillOfMaterials bill, BillLine item) {
        return (note(item) + (bill.hasFallbackPrice(item) ? " " + FALLBACK_NOTE : "")).strip();
    }

    static List<String> cells(BillOfMaterials bill, BillLine item, String name) {
        String quantity = item.kind()
                .measure(item.quantity())
                .orElse(Plural.of(item.quantity(), item.kind().unit()));
        List<String> cells = List.of(
                name,
                item.site().title(),
                item.isQuantified() ? quantity : DecisionReport.UNKNOWN,
                bill.unitPrice(item).map(BillOfMaterialsText::number).orElse("No price"),
                bill.amount(item).map(BillOfMaterialsText::number).orElse("–"));
        return cells.subList(0, columns(bill).size());
    }

    /// Names the items that the total leaves out, each with the reason.
    static List<String> lacking(BillOfMaterials bill) {
        return bill.omitted().stream()
                .map(item -> item.title() + reason(item))
                .distinct()
                .toList();
    }

    static String reason(BillLine omitted) {
        return omitted.disputed() ? "" : omitted.isQuantified() ? " (no price)" : " (quantity unknown)";
    }

    /// Returns the total with what it lacks, or says why there is none.
    public static String total(BillOfMaterials bill) {
        return (sums(bill) + fallbackPrices(bill) + " " + bill.reservation()).strip();
    }

    /// Names the main items that prevent a total, such as `Not priced: Host.`; empty if there are none.
    public static String missing(BillOfMaterials bill) {
        return (titles("Not priced", bill, line -> bill.unitPrice(line).isEmpty())
                        + titles(
                                "Quantity unknown",
                                bill,
                                line -> bill.unitPrice(line).isPresent()))
                .strip();
    }

    private static String titles(String label, BillOfMaterials bill, Predicate<BillLine> selected) {
        String titles = bill.missing().stream()
                .filter(selected)
                .map(line -> line.kind() == PurchaseKind.OWN
                        ? line.name()
                        : line.kind().title())
                .distinct()
                .collect(Collectors.joining(", "));
        return titles.isEmpty() ? "" : label + ": " + titles + ". ";
    }

    static String sums(BillOfMaterials bill) {
        if ((bill.hasPrices() || !bill.prices().amounts().isEmpty())
                && !bill.missing().isEmpty()) {
            return "No total. " + missing(bill);
        }
        BillOfMaterials recurring = bill.recurring();
        if (recurring.items().isEmpty() || !bill.hasPrices()) {
            return sum(bill, "Total");
        }
        String lacking = String.join(", ", lacking(recurring));
        String charges = recurring
                .total()
                .map(sum -> (lacking.isEmpty() ? "" : "at least ") + money(bill, sum) + " per " + bill.period()
                        + (lacking.isEmpty() ? "" : ", without " + lacking))
                .orElse(lacking);
        return (bill.oneTime().items().isEmpty() ? "No one-time purchases." : sum(bill.oneTime(), "One-time total"))
                + " Recurring charges: " + charges + ".";
    }

    private static String sum(BillOfMaterials bill, String label) {
        String name = label.toLowerCase(Locale.ROOT);
        String lacking = String.join(", ", lacking(bill));
        if (bill.items().isEmpty()) {
            return "No purchases.";
        }
        return bill.total()
                .map(sum -> label(bill, label) + ": " + money(bill, sum) + ", from the unit prices entered."
                        + (lacking.isEmpty() ? "" : " Not included: " + lacking + "."))
                .orElse(
                        bill.hasPrices()
                                ? "No " + name + ". It would lack every item: " + lacking + "."
                                : "No " + name + ": no unit prices were entered.");
    }

    /// Marks the label of a total that leaves out items.
    static String label(BillOfMaterials bill, String label) {
        return bill.omitted().isEmpty() ? label : "Partial " + label.toLowerCase(Locale.ROOT);
    }

    static String fallbackPrices(BillOfMaterials bill) {
        String titles = bill.items().stream()
                .filter(item -> bill.hasFallbackPrice(item) && item.isQuantified())
                .map(BillLine::title)
                .distinct()
                .collect(Collectors.joining(", "));
        return titles.isEmpty() ? "" : " Fallback prices, which ignore the specification: " + titles + ".";
    }

    static String money(BillOfMaterials bill, BigDecimal amount) {
        return (number(amount) + " " + bill.currency()).strip();
    }

    static String number(BigDecimal amount) {
        return new DecimalFormat("#,##0.00##", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(amount);
    }

    /// Formats an amount with its currency, and without decimals if it is whole.
    public static String shortMoney(BillOfMaterials bill, BigDecimal amount) {
        return (shortNumber(amount) + " " + bill.currency()).strip();
    }

    /// Formats an amount without rounding it, and without decimals if it is whole.
    public static String shortNumber(BigDecimal amount) {
        return number(amount).replaceFirst("\\.00$", "");
    }
}
