package io.faultline.report;

import io.faultline.assessment.purchase.PurchaseKind;
import io.faultline.assessment.purchase.PurchaseNotes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Writes a bill into a record: its total on page 1, every line before the signatures, and its notes in the appendix.
record PurchaseSections(BillOfMaterials bill, SectionWriter out) {

    void total() {
        if (bill.total().isEmpty()) {
            out.add(new ReportBlock.Notice(BillOfMaterialsText.total(bill)));
            return;
        }
        if (bill.recurring().items().isEmpty()) {
            out.add(new ReportBlock.Notice(sum(bill, "Total", "")));
        } else {
            out.add(new ReportBlock.Notice(sum(bill.oneTime(), "One-time total", "") + " "
                    + sum(bill.recurring(), "Recurring charges", " per billing period")));
        }
        String omitted = bill.items().stream()
                .filter(item -> item.disputed() || item.amount().isEmpty())
                .map(item -> BillOfMaterialsText.omission(bill, item))
                .distinct()
                .collect(Collectors.joining(", "));
        out.prose(omitted.isEmpty() ? "" : "Not included: " + omitted + ".");
        out.prose(bill.reservation());
    }

    private String sum(BillOfMaterials part, String label, String period) {
        if (part.total().isEmpty()) {
            return label + (part.items().isEmpty() ? ": none." : ": not known.");
        }
        String amount = money(part.total().orElseThrow()) + period;
        return (part.lacking().isEmpty() ? label : "Partial " + label.toLowerCase(Locale.ROOT)) + ": " + amount + ".";
    }

    void lines() {
        out.section("Purchases");
        table(bill.oneTime());
        if (bill.items().stream()
                .anyMatch(
                        item -> item.unit().equals("TB") || item.title().equals(PurchaseKind.CAPACITY_DRIVE.title()))) {
            out.prose(
                    "Storage is sold in decimal TB (0.91 TiB). Data and volumes are in binary TB (TiB), as in Windows.");
        }
        bill.notes().stream().filter(PurchaseNotes::isAboutQuote).forEach(out::prose);
        out.section("Recurring charges, per billing period");
        table(bill.recurring());
    }

    private void table(BillOfMaterials part) {
        List<ReportBlock.TableRow> rows =
                part.items().stream().map(this::row).collect(Collectors.toCollection(ArrayList::new));
        part.total()
                .ifPresent(total -> rows.add(ReportBlock.TableRow.of(
                        part.lacking().isEmpty() ? "Total" : "Partial total", "", "", "", money(total))));
        out.table(BillOfMaterialsText.columns(bill), rows);
        out.prose(BillOfMaterialsText.fallbackPrices(part).strip());
    }

    private String money(BigDecimal amount) {
        return (BillOfMaterialsText.number(amount) + " " + bill.currency()).strip();
    }

    /// Leaves out the notes that only concern entering prices.
    void notes() {
        out.section("Notes on the purchases");
        out.bullets(bill.items().stream()
                .filter(item -> !item.note().isEmpty()
                        && !item.note().startsWith("Enter a price")
                        && !item.note().startsWith("Fallback price"))
                .map(item -> item.title() + ": " + item.note())
                .toList());
    }

    /// Marks the amount of an item that is still to be confirmed, so that the column adds up to the total.
    private ReportBlock.TableRow row(BillOfMaterials.Item item) {
        // The specification of a witness is the instruction that stands under Conditions.
        String name = item.title().equals(PurchaseKind.WITNESS.title())
                ? item.title() + " (see Conditions)"
                : BillOfMaterialsText.name(item);
        List<String> cells =
                new ArrayList<>(BillOfMaterialsText.row(bill, item, name, "").cells());
        if (item.unit().equals("TB") && item.quantity() > 0) {
            int quantity = BillOfMaterialsText.columns(bill).indexOf("Quantity");
            cells.set(quantity, cells.get(quantity) + " (decimal)");
        }
        if (item.disputed() && item.amount().isPresent()) {
            cells.add("Not in the total: " + cells.removeLast());
        }
        return ReportBlock.TableRow.of(cells);
    }
}
