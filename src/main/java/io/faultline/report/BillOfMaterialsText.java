package io.faultline.report;

import io.faultline.report.BillOfMaterials.Item;
import io.faultline.report.ReportBlock.TableRow;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The table and the total of a bill of materials, as the record and the pages word them.
public final class BillOfMaterialsText {

    private BillOfMaterialsText() {}

    /// Returns every item with its note. Without prices, the table has no columns for them.
    public static ReportBlock.Table table(BillOfMaterials bill) {
        return new ReportBlock.Table(
                columns(bill),
                bill.items().stream()
                        .map(item -> row(
                                bill,
                                item,
                                name(item),
                                item.note()
                                        .replace(BillOfMaterials.FALLBACK_NOTE, "")
                                        .strip()))
                        .toList());
    }

    static List<String> columns(BillOfMaterials bill) {
        return hasPrices(bill)
                ? List.of("Item", "Site", "Quantity", "Unit price", "Amount")
                : List.of("Item", "Site", "Quantity");
    }

    private static boolean hasPrices(BillOfMaterials bill) {
        return bill.items().stream().anyMatch(item -> item.unitPrice().isPresent());
    }

    static String name(Item item) {
        return item.title()
                + (item.recurring() ? " (recurring)" : "")
                + (item.specification().isEmpty() ? "" : ": " + item.specification());
    }

    /// Names an item that the total leaves out, so that it is not taken for a similar one that is included.
    static String omission(BillOfMaterials bill, Item item) {
        String site = " at the " + item.site().toLowerCase(Locale.ROOT);
        if (item.disputed()) {
            return item.title()
                    + site
                    + item.amount()
                            .map(sum -> (" for " + number(sum) + " " + bill.currency()).stripTrailing())
                            .orElse("");
        }
        boolean includedElsewhere = bill.items().stream()
                .anyMatch(other -> other.title().equals(item.title())
                        && !other.site().equals(item.site())
                        && other.amount().isPresent());
        return item.title()
                + (includedElsewhere ? site : "")
                + (item.quantity() > 0 ? " (no price)" : " (quantity unknown)");
    }

    static TableRow row(BillOfMaterials bill, Item item, String name, String note) {
        List<String> cells = List.of(
                name,
                item.site(),
                quantity(item),
                item.unitPrice().map(BillOfMaterialsText::number).orElse("No price"),
                item.amount().map(BillOfMaterialsText::number).orElse("–"));
        return new TableRow(cells.subList(0, columns(bill).size()), Optional.empty(), note);
    }

    private static String quantity(Item item) {
        if (item.quantity() == 0) {
            return DecisionReport.UNKNOWN;
        }
        if (Character.isDigit(item.unit().charAt(0))) {
            return Units.count(item.quantity()) + " x " + item.unit();
        }
        return List.of("GB", "TB").contains(item.unit())
                ? Units.count(item.quantity()) + " " + item.unit()
                : Plural.of(item.quantity(), item.unit());
    }

    /// Returns the total with what it lacks, or says why there is none.
    public static String total(BillOfMaterials bill) {
        return (sums(bill) + fallbackPrices(bill) + " " + bill.reservation()).strip();
    }

    private static String sums(BillOfMaterials bill) {
        BillOfMaterials recurring = bill.recurring();
        if (recurring.items().isEmpty() || !hasPrices(bill)) {
            return sum(bill, "Total");
        }
        String lacking = String.join(", ", recurring.lacking());
        String charges = recurring
                .total()
                .map(sum -> (lacking.isEmpty() ? "" : "at least ") + (number(sum) + " " + bill.currency()).strip()
                        + " per billing period" + (lacking.isEmpty() ? "" : ", without " + lacking))
                .orElse(lacking);
        return (bill.oneTime().items().isEmpty() ? "No one-time purchases." : sum(bill.oneTime(), "One-time total"))
                + " Recurring charges: " + charges + ".";
    }

    private static String sum(BillOfMaterials bill, String label) {
        String name = label.toLowerCase(Locale.ROOT);
        if (bill.items().isEmpty()) {
            return "No purchases.";
        }
        if (bill.total().isEmpty()) {
            return hasPrices(bill)
                    ? "No " + name + ". It would lack every item: " + String.join(", ", bill.lacking()) + "."
                    : "No " + name + ": no unit prices were entered for these items.";
        }
        String sum = (number(bill.total().orElseThrow()) + " " + bill.currency()).strip()
                + ", from the unit prices entered.";
        return bill.lacking().isEmpty()
                ? label + ": " + sum
                : "Partial " + name + ": " + sum + " Not included: " + String.join(", ", bill.lacking()) + ".";
    }

    static String fallbackPrices(BillOfMaterials bill) {
        List<String> titles = bill.items().stream()
                .filter(item -> item.fallbackPrice() && item.amount().isPresent())
                .map(Item::title)
                .distinct()
                .toList();
        return titles.isEmpty()
                ? ""
                : " Fallback prices, which ignore the specification: " + String.join(", ", titles) + ".";
    }

    public static String number(BigDecimal amount) {
        return new DecimalFormat("#,##0.00##", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(amount);
    }
}
