package io.faultline.report;

import io.faultline.advisor.UnitPrices;
import io.faultline.assessment.purchase.Purchase;
import io.faultline.assessment.purchase.PurchaseKind;
import io.faultline.assessment.purchase.PurchaseList;
import io.faultline.assessment.purchase.PurchaseNotes;
import io.faultline.design.InfrastructureDesign;
import io.faultline.fabric.Witness;
import io.faultline.result.DesignResult;
import io.faultline.result.verdict.VerdictState;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What must be bought for a design, with the user's unit prices. Every amount comes from those prices.
///
/// @param design      the title of the design
/// @param currency    a label; may be empty
/// @param reservation why more may have to be bought; may be empty
/// @param notes       what the owned equipment must provide, and what a quote adds
public record BillOfMaterials(
        String design, String currency, List<Item> items, String reservation, List<String> notes) {

    static final String FALLBACK_NOTE = "Fallback price: none was entered for this specification.";
    private static final String AZURE = "Azure";

    /// One line of the bill.
    ///
    /// @param quantity in `unit`; 0 if it is not known
    /// @param priceKey the key of its kind under `prices:` in a scenario; may be empty
    /// @param disputed whether sources disagree that it must be bought, which keeps it out of the total
    /// @param itemKey its key under `prices.items`; empty if the price of its kind is exact
    /// @param fallbackPrice whether the unit price is that of its kind, for lack of one for its specification
    /// @param recurring whether it is charged for each billing period, and not once
    public record Item(
            String title,
            String site,
            String specification,
            long quantity,
            String unit,
            String note,
            String priceKey,
            Optional<BigDecimal> unitPrice,
            boolean disputed,
            String itemKey,
            boolean fallbackPrice,
            boolean recurring) {

        public Item {
            unitPrice = unitPrice.map(BillOfMaterials::withCents);
        }

        /// Creates a one-time item.
        public Item(
                String title,
                String site,
                String specification,
                long quantity,
                String unit,
                String note,
                String priceKey,
                Optional<BigDecimal> unitPrice,
                boolean disputed,
                String itemKey,
                boolean fallbackPrice) {
            this(
                    title,
                    site,
                    specification,
                    quantity,
                    unit,
                    note,
                    priceKey,
                    unitPrice,
                    disputed,
                    itemKey,
                    fallbackPrice,
                    false);
        }

        /// Returns quantity times unit price, unrounded; empty if either is unknown.
        public Optional<BigDecimal> amount() {
            return unitPrice
                    .filter(_ -> quantity > 0)
                    .map(price -> withCents(price.multiply(BigDecimal.valueOf(quantity))));
        }
    }

    public BillOfMaterials {
        items = List.copyOf(items);
        notes = List.copyOf(notes);
    }

    public BillOfMaterials(String design, String currency, List<Item> items, String reservation) {
        this(design, currency, items, reservation, List.of());
    }

    /// Returns the bill of a design, with the prices of its scenario.
    public static BillOfMaterials of(DesignResult design) {
        return of(design, design.design().scenario().prices());
    }

    /// Returns the bill of a design, with prices that were not part of its assessment.
    public static BillOfMaterials of(DesignResult design, UnitPrices prices) {
        List<Item> items = PurchaseList.of(design.design(), design.changes()).stream()
                .map(purchase -> item(purchase, site(purchase, design.design()), prices))
                .sorted(Comparator.comparing(Item::recurring))
                .toList();
        String reservation = (design.questions().isEmpty() ? "" : "The open questions may add purchases.")
                + (design.state() == VerdictState.NOT_MET ? " Requirements that are not met are not covered." : "");
        return new BillOfMaterials(
                design.title(),
                prices.currency(),
                items,
                reservation.strip(),
                PurchaseNotes.of(design.design(), design.changes(), design.facts()));
    }

    private static String site(Purchase purchase, InfrastructureDesign design) {
        if (purchase.kind() == PurchaseKind.WITNESS) {
            if (design.witness().equals(Optional.of(Witness.Kind.CLOUD))) {
                return AZURE;
            }
            if (design.topology().stretched()) {
                return "Third location";
            }
        }
        return purchase.primarySite() ? "Primary site" : "Second site";
    }

    private static Item item(Purchase purchase, String site, UnitPrices prices) {
        Optional<BigDecimal> own = purchase.itemKey().map(prices.items()::get);
        Optional<BigDecimal> ofKind = purchase.priceKey().flatMap(prices::find);
        boolean fallback = purchase.itemKey().isPresent() && own.isEmpty() && ofKind.isPresent();
        return new Item(
                purchase.kind().title() + (purchase.disputed() ? " (to confirm)" : ""),
                site,
                purchase.specification(),
                purchase.quantity(),
                purchase.kind().unit(),
                (purchase.note() + (fallback ? " " + FALLBACK_NOTE : "")).strip(),
                purchase.priceKey().orElse(""),
                own.or(() -> ofKind),
                purchase.disputed(),
                purchase.itemKey().orElse(""),
                fallback,
                purchase.kind().isRecurring() || site.equals(AZURE));
    }

    /// Returns the part of the bill that is paid once.
    public BillOfMaterials oneTime() {
        return part(false);
    }

    /// Returns the part of the bill that is paid for each billing period.
    public BillOfMaterials recurring() {
        return part(true);
    }

    private BillOfMaterials part(boolean recurring) {
        return new BillOfMaterials(
                design,
                currency,
                items.stream().filter(item -> item.recurring() == recurring).toList(),
                "");
    }

    /// Returns the sum of the known amounts; empty if there are none. It is partial unless [#lacking()] is empty.
    public Optional<BigDecimal> total() {
        return items.stream()
                .filter(item -> !item.disputed())
                .flatMap(item -> item.amount().stream())
                .reduce(BigDecimal::add)
                .map(BillOfMaterials::withCents);
    }

    /// Returns the items that the total leaves out, each with the reason.
    public List<String> lacking() {
        return items.stream()
                .filter(item -> item.disputed() || item.amount().isEmpty())
                .map(item -> item.title()
                        + (item.disputed() ? "" : item.quantity() > 0 ? " (no price)" : " (quantity unknown)"))
                .distinct()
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
