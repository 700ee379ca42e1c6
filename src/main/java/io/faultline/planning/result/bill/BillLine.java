package io.faultline.planning.result.bill;

import io.faultline.advisor.UnitPrices;
import java.util.EnumSet;
import java.util.Set;

/// One line of a bill. A host includes its processors, memory and adapters, but not the drives of a pool.
///
/// @param quantity in the unit of the kind; 0 if the scenario lacks the figures
/// @param ranked the quantity by which designs are compared: 1 if it is unknown, 0 if the line only completes an order
/// @param note sentences on what the quantity rests on; may be empty
/// @param priceHint advice for whoever enters the price; may be empty
/// @param pricedAs the name of its own price; empty if the price of the kind is exact
public record BillLine(
        PurchaseKind kind,
        Site site,
        long quantity,
        long ranked,
        Sizes sizes,
        String specification,
        String note,
        String priceHint,
        Set<Flag> flags,
        String pricedAs) {

    /// Where an item goes. Frozen records store the titles.
    public enum Site {
        PRIMARY("Primary site"),
        SECOND("Second site"),
        THIRD("Third location"),
        AZURE("Azure");

        private final String title;

        Site(String title) {
            this.title = title;
        }

        public static Site of(boolean primary) {
            return primary ? PRIMARY : SECOND;
        }

        public String title() {
            return title;
        }
    }

    public enum Flag {
        /// Sources disagree that it must be bought, so no total includes it.
        DISPUTED,
        /// It is charged monthly.
        RECURRING,
        /// It is an additional domain controller, which costs little although its kind is a main item.
        MINOR
    }

    /// The sizes of one unit. Those that are unknown or do not apply are 0 or empty.
    ///
    /// @param cores of all sockets together
    /// @param bytes of a host's memory, or of a drive
    /// @param drive its size and type as they are sold, such as `3.84 TB, SSD`
    public record Sizes(int sockets, int cores, long bytes, long bitsPerSecond, String drive) {

        public static final Sizes NONE = ofSpeed(0);

        public static Sizes ofSpeed(long bitsPerSecond) {
            return new Sizes(0, 0, 0, bitsPerSecond, "");
        }

        public static Sizes ofDrive(long bytes, String drive) {
            return new Sizes(0, 0, bytes, 0, drive);
        }
    }

    /// Creates a line that is ranked by its quantity and priced by its specification.
    public static BillLine of(PurchaseKind kind, Site site, long quantity, Sizes sizes, String text, String note) {
        Set<Flag> flags = kind.isRecurring() || site == Site.AZURE ? Set.of(Flag.RECURRING) : Set.of();
        String name = kind.priceName(text);
        return new BillLine(kind, site, quantity, Math.max(1, quantity), sizes, text, note, "", flags, name);
    }

    public static BillLine of(UnitPrices.OwnLine own) {
        BillLine line = of(PurchaseKind.OWN, Site.PRIMARY, own.quantity(), Sizes.NONE, own.name(), "")
                .withPricedAs(own.itemKey());
        return own.monthly() ? line.with(Flag.RECURRING) : line;
    }

    public BillLine withQuantity(long count) {
        return new BillLine(kind, site, count, ranked, sizes, specification, note, priceHint, flags, pricedAs);
    }

    public BillLine withRanked(long count) {
        return new BillLine(kind, site, quantity, count, sizes, specification, note, priceHint, flags, pricedAs);
    }

    public BillLine withPriceHint(String hint) {
        return new BillLine(kind, site, quantity, ranked, sizes, specification, note, hint, flags, pricedAs);
    }

    public BillLine withPricedAs(String name) {
        return new BillLine(kind, site, quantity, ranked, sizes, specification, note, priceHint, flags, name);
    }

    public BillLine with(Flag flag) {
        Set<Flag> more = EnumSet.of(flag, flags.toArray(Flag[]::new));
        return new BillLine(kind, site, quantity, ranked, sizes, specification, note, priceHint, more, pricedAs);
    }

    /// Returns whether it belongs to the primary site, as a witness does wherever it runs.
    public boolean primarySite() {
        return site != Site.SECOND;
    }

    public boolean isQuantified() {
        return quantity > 0;
    }

    /// Returns whether a total means nothing without it.
    public boolean isMain() {
        return kind.isMain() && !flags.contains(Flag.MINOR);
    }

    public boolean disputed() {
        return flags.contains(Flag.DISPUTED);
    }

    public boolean recurring() {
        return flags.contains(Flag.RECURRING);
    }

    public String title() {
        return kind.title() + (disputed() ? " (to confirm)" : "");
    }

    /// Returns the title, or a more exact name where one kind covers different things.
    public String name() {
        if (kind == PurchaseKind.OWN) {
            return specification;
        }
        if (kind == PurchaseKind.WITNESS) {
            return site == Site.AZURE ? "Cloud witness" : "Quorum witness";
        }
        return flags.contains(Flag.MINOR) ? "Additional domain controller" : title();
    }

    /// Returns where it is provided. The site of a service is that of the VMs that it protects.
    public String location() {
        return switch (kind) {
            case AZURE_PROTECTION, AZURE_ADOPTION -> Site.AZURE.title();
            case BACKUP -> "Off-site";
            case OWN -> "–";
            default -> site.title();
        };
    }

    /// Returns the key of its price under `prices.items`; empty if the price of the kind is exact.
    public String itemKey() {
        return UnitPrices.itemKey(pricedAs);
    }
}
