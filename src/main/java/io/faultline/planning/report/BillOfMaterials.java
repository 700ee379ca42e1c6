package io.faultline.planning.report;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.verdict.VerdictState;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The bill of a design at the user's unit prices. Every amount comes from those prices.
///
/// @param design      the title of the design
/// @param items       with the recurring ones last
/// @param reservation why more may have to be bought; may be empty
/// @param notes       what the owned equipment must provide, and what a quote adds
/// @param period      what a recurring price is paid for
/// @param missing     the main items of the whole bill whose amount is not known; no part has a total while any is
public record BillOfMaterials(
        String design,
        UnitPrices prices,
        List<BillLine> items,
        String reservation,
        List<String> notes,
        String period,
        List<BillLine> missing) {

    public static final String MONTH = "month";
    public static final BillOfMaterials EMPTY = of("", UnitPrices.NONE, List.of(), "", List.of());

    /// Returns a bill with monthly recurring prices.
    public static BillOfMaterials of(
            String design, UnitPrices prices, List<BillLine> items, String reservation, List<String> notes) {
        var priced = new BillOfMaterials(design, prices, items, reservation, notes, MONTH, List.of());
        // Any quantity of a free item costs nothing.
        List<BillLine> missing = items.stream()
                .filter(line ->
                        line.isMain() && !line.disputed() && priced.amount(line).isEmpty())
                .filter(line ->
                        priced.unitPrice(line).map(price -> price.signum() > 0).orElse(true))
                .toList();
        return new BillOfMaterials(design, prices, items, reservation, notes, MONTH, missing);
    }

    /// Returns the bill of a design, with the prices of its scenario.
    public static BillOfMaterials of(DesignResult design) {
        return of(design, design.scenario().prices());
    }

    /// Returns the bill of a design, with prices that were not part of its assessment.
    public static BillOfMaterials of(DesignResult design, UnitPrices prices) {
        List<BillLine> items = Stream.concat(
                        design.bill().lines().stream(), prices.lines().stream().map(BillLine::of))
                .sorted(Comparator.comparing(BillLine::recurring))
                .toList();
        String reservation = (design.questions().isEmpty() ? "" : "The open questions may add purchases.")
                + (design.finalState() == VerdictState.NOT_MET
                        ? " The cost of meeting the missed requirements is not included."
                        : "");
        List<String> notes =
                design.bill().notes().stream().map(PurchaseNote::text).toList();
        return of(design.title(), prices, items, reservation.strip(), notes);
    }

    /// Returns a label such as `EUR`; may be empty.
    public String currency() {
        return prices.currency();
    }

    /// Returns the price of a line's specification, or else that of its kind.
    public Optional<BigDecimal> unitPrice(BillLine line) {
        return Optional.ofNullable(prices.items().get(line.itemKey()))
                .filter(_ -> !line.pricedAs().isEmpty())
                .or(() -> prices.find(line.kind().priceKey()))
                .map(BillOfMaterials::withCents);
    }

    /// Returns whether a line has the price of its kind, for lack of one for its specification.
    public boolean hasFallbackPrice(BillLine line) {
        return !line.pricedAs().isEmpty()
                && !prices.items().containsKey(line.itemKey())
                && unitPrice(line).isPresent();
    }

    /// Returns quantity times unit price, unrounded; empty if either is unknown.
    public Optional<BigDecimal> amount(BillLine line) {
        return unitPrice(line)
                .filter(_ -> line.isQuantified())
                .map(price -> withCents(price.multiply(BigDecimal.valueOf(line.quantity()))));
    }

    /// Returns the part of the bill that is paid once.
    public BillOfMaterials oneTime() {
        return part(line -> !line.recurring());
    }

    /// Returns the part of the bill that is paid for each [#period()].
    public BillOfMaterials recurring() {
        return part(BillLine::recurring);
    }

    public BillOfMaterials part(Predicate<BillLine> included) {
        return new BillOfMaterials(
                design, prices, items.stream().filter(included).toList(), "", List.of(), period, missing);
    }

    public boolean hasFallbackPrices() {
        return items.stream().anyMatch(this::hasFallbackPrice);
    }

    /// Returns whether any line has a price.
    public boolean hasPrices() {
        return items.stream().anyMatch(line -> unitPrice(line).isPresent());
    }

    /// Returns the total to show; empty while a main item is [#missing()]. It leaves out what is [#omitted()].
    public Optional<BigDecimal> total() {
        return sum().filter(_ -> missing.isEmpty());
    }

    /// Returns the sum of the known amounts that need no confirmation; empty if there are none.
    public Optional<BigDecimal> sum() {
        return items.stream()
                .filter(line -> !line.disputed())
                .flatMap(line -> amount(line).stream())
                .reduce(BigDecimal::add)
                .map(BillOfMaterials::withCents);
    }

    /// Returns the amount of the licenses that may not be needed, which no total includes; empty if there are none.
    public Optional<BigDecimal> toConfirm() {
        return items.stream()
                .filter(BillLine::disputed)
                .flatMap(line -> amount(line).stream())
                .reduce(BigDecimal::add);
    }

    /// Returns the lines that the total leaves out.
    public List<BillLine> omitted() {
        return items.stream()
                .filter(line -> line.disputed() || amount(line).isEmpty())
                .toList();
    }

    private static BigDecimal withCents(BigDecimal amount) {
        return amount.setScale(Math.max(2, amount.stripTrailingZeros().scale()));
    }

    @Override
    public String toString() {
        return "bill of " + items.size() + " items";
    }
}
