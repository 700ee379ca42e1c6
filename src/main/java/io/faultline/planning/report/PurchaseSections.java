package io.faultline.planning.report;

import static io.faultline.planning.report.BillOfMaterialsText.money;
import static io.faultline.planning.result.bill.PurchaseKind.CAPACITY_DRIVE;
import static io.faultline.planning.result.bill.PurchaseKind.WITNESS;

import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.report.price.PriceRow;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes a bill into a record: its total on page 1, every line before the signatures, and its notes in the appendix.
record PurchaseSections(BillOfMaterials bill, SectionWriter out) {

    void total() {
        if (bill.total().isEmpty()) {
            out.add(new ReportBlock.Notice(BillOfMaterialsText.sums(bill)));
            out.prose(bill.reservation());
            return;
        }
        if (bill.recurring().items().isEmpty()) {
            out.add(new ReportBlock.Notice(sum(bill, "Total", "")));
        } else {
            out.add(new ReportBlock.Notice(sum(bill.oneTime(), "One-time total", "") + " "
                    + sum(bill.recurring(), "Recurring charges", " per " + bill.period())));
        }
        String omitted = bill.omitted().stream().map(this::omission).distinct().collect(Collectors.joining(", "));
        out.prose(omitted.isEmpty() ? "" : "Not included: " + omitted + ".");
        out.prose(bill.reservation());
    }

    private String sum(BillOfMaterials part, String label, String period) {
        return part.total()
                .map(total -> BillOfMaterialsText.label(part, label) + ": " + money(bill, total) + period + ".")
                .orElse(label + (part.items().isEmpty() ? ": none." : ": not known."));
    }

    /// Names an item that the total leaves out, so that it is not taken for a similar one that is included.
    private String omission(BillLine item) {
        String site = " at the " + item.site().title().toLowerCase(Locale.ROOT);
        if (item.disputed()) {
            return item.title()
                    + site
                    + bill.amount(item).map(sum -> " for " + money(bill, sum)).orElse("");
        }
        boolean includedElsewhere = bill.part(other -> other.kind() == item.kind() && other.site() != item.site())
                .sum()
                .isPresent();
        return item.name() + (includedElsewhere ? site : "") + BillOfMaterialsText.reason(item);
    }

    void lines() {
        out.section("Purchases");
        table(bill.oneTime());

        out.section("Recurring charges, per " + bill.period());
        table(bill.recurring());
    }

    private void table(BillOfMaterials part) {
        List<BillLine> items = withStorageBySite(part.items());
        Optional<TableRow> total = part.total()
                .filter(_ -> items.size() > 1)
                .map(sum -> TableRow.of(BillOfMaterialsText.label(part, "Total"), "", "", "", money(bill, sum)));
        out.table(
                BillOfMaterialsText.columns(bill),
                Stream.concat(items.stream().map(this::row), total.stream()).toList());
    }

    /// Adds up the storage that a site orders at one price. The appendix says how it is divided among the hosts.
    private static List<BillLine> withStorageBySite(List<BillLine> items) {
        Map<Object, BillLine> merged = new LinkedHashMap<>();
        items.forEach(item ->
                merged.merge(rowKey(item), item, (sum, more) -> sum.withQuantity(sum.quantity() + more.quantity())));
        return List.copyOf(merged.values());
    }

    private static Object rowKey(BillLine item) {
        return item.kind() == PurchaseKind.STORAGE && item.isQuantified()
                ? List.of(item.site(), item.pricedAs())
                : item;
    }

    /// Leaves out the notes that only concern entering prices. A sentence is written once for each kind of item.
    void notes(List<PurchaseNote> onQuote) {
        out.section("Specifications");
        out.bullets(bill.items().stream()
                .filter(item -> !signedName(item).contains(item.specification()) && item.kind() != WITNESS)
                .map(item -> item.location() + ", " + BillOfMaterialsText.name(item) + ".")
                .toList());
        out.section("Notes on the purchases");
        out.prose(BillOfMaterialsText.fallbackPrices(bill).strip());
        onQuote.forEach(note -> out.prose(note.text()));
        if (bill.items().stream().anyMatch(item -> item.kind().isStorage() || item.kind() == CAPACITY_DRIVE)) {
            out.prose(
                    "Storage is sold in decimal TB (0.91 TiB). Data and volumes are in TiB, which Windows writes as TB.");
        }
        Set<List<String>> written = new HashSet<>();
        List<String> notes = new ArrayList<>();
        for (BillLine item : bill.items()) {
            String note = item.note().isEmpty() ? "" : BillOfMaterialsText.note(bill, item.withPriceHint(""));
            String unsaid = Stream.of(note.split("(?<=\\.) (?=[A-Z])", -1))
                    .filter(sentence -> written.add(List.of(item.title(), sentence)))
                    .collect(Collectors.joining(" "));
            if (!unsaid.isEmpty()) {
                notes.add(item.title() + ": " + unsaid);
            }
        }
        out.bullets(notes);
    }

    /// Marks the amount of an item that is still to be confirmed, so that the column adds up to the total.
    private TableRow row(BillLine item) {
        List<String> cells = new ArrayList<>(BillOfMaterialsText.cells(bill, item, signedName(item)));
        cells.set(BillOfMaterialsText.columns(bill).indexOf("Site"), item.location());
        if (item.isQuantified()) {
            cells.set(
                    BillOfMaterialsText.columns(bill).indexOf("Quantity"),
                    item.kind().measure(item.quantity()).orElse(Units.count(item.quantity()))
                            + (item.kind().isStorage() ? " (decimal)" : ""));
        }
        if (item.disputed() && bill.amount(item).isPresent()) {
            cells.add("Not in the total: " + cells.removeLast());
        }
        return TableRow.of(cells);
    }

    /// Gives the specification only where it says what the item is, or tells two apart. The appendix has the others.
    private String signedName(BillLine item) {
        boolean ambiguous = bill.items().stream()
                .anyMatch(other -> !rowKey(other).equals(rowKey(item))
                        && other.site() == item.site()
                        && shortName(other).equals(shortName(item)));
        return ambiguous ? BillOfMaterialsText.name(item) : shortName(item);
    }

    private static String shortName(BillLine item) {
        return switch (item.kind()) {
            case HOST, CAPACITY_DRIVE, CACHE_DRIVE, WAN_LINK, SWITCH -> PriceRow.shortName(item);
            case APPLICATION_INSTANCE -> item.isMain() ? item.specification() : item.name();
            case MEMORY -> "Additional memory: " + item.specification();
            case BACKUP -> item.specification();
            case PROCESSOR, NETWORK_ADAPTER, PROJECT -> BillOfMaterialsText.name(item);
            default -> item.name();
        };
    }
}
