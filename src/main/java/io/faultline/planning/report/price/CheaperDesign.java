package io.faultline.planning.report.price;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsText;
import io.faultline.planning.result.ConfirmedAlternative;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A design that meets every requirement and costs less than another, to buy or per month.
///
/// The user states no service life, so a trade-off gives the time after which both have cost the same.
///
/// @param bill of the cheaper design
/// @param referenceBill of the design that it is compared with
public record CheaperDesign(
        DesignResult design, BillOfMaterials bill, DesignResult reference, BillOfMaterials referenceBill) {

    /// No hardware lasts until a later break-even.
    private static final int MOST_MONTHS = 120;

    /// A design that costs more in neither respect comes first, and then the lowest purchase price.
    static final Comparator<CheaperDesign> BEST_FIRST = Comparator.comparing(CheaperDesign::isTradeOff)
            .thenComparing(CheaperDesign::oneTimeSaving, Comparator.reverseOrder())
            .thenComparing(CheaperDesign::monthlySaving, Comparator.reverseOrder());

    /// Compares two designs; empty unless both have a total, and the first meets everything and saves something.
    public static Optional<CheaperDesign> of(DesignResult design, DesignResult reference, UnitPrices prices) {
        var pair = new CheaperDesign(
                design, BillOfMaterials.of(design, prices), reference, BillOfMaterials.of(reference, prices));
        boolean meets = ConfirmedAlternative.meetsEverything(design)
                && unprotectedVms(reference).containsAll(unprotectedVms(design));
        boolean priced =
                pair.bill.missing().isEmpty() && pair.referenceBill.missing().isEmpty();
        boolean saves =
                pair.oneTimeSaving().signum() > 0 || pair.monthlySaving().signum() > 0;
        return Optional.of(pair).filter(_ -> meets && priced && saves);
    }

    /// Returns the comparison from the side of the dearer design.
    public CheaperDesign reversed() {
        return new CheaperDesign(reference, referenceBill, design, bill);
    }

    private static Set<String> unprotectedVms(DesignResult design) {
        return design.coverage().unprotected().stream()
                .flatMap(vms -> vms.names().stream())
                .collect(Collectors.toSet());
    }

    /// Returns how much less it costs to buy; negative if it costs more.
    public BigDecimal oneTimeSaving() {
        return saving(whole -> whole.oneTime().total());
    }

    /// Returns how much less it costs per month; negative if it costs more.
    public BigDecimal monthlySaving() {
        return saving(whole -> whole.recurring().total());
    }

    private BigDecimal saving(Function<BillOfMaterials, Optional<BigDecimal>> amount) {
        return amount.apply(referenceBill)
                .orElse(BigDecimal.ZERO)
                .subtract(amount.apply(bill).orElse(BigDecimal.ZERO));
    }

    private boolean isTradeOff() {
        return oneTimeSaving().signum() * monthlySaving().signum() < 0;
    }

    /// Names the design and the difference, including what would reduce the saving.
    public String sentence() {
        return design.name() + " meets every requirement" + design.coverage().qualifier()
                + (design.finalState() == VerdictState.MET_IF ? ", with its purchases and conditions." : ".")
                + " Compared with " + reference.name() + ", it " + costs();
    }

    private String difference() {
        String once = difference(oneTimeSaving()) + " to buy";
        String monthly = difference(monthlySaving()) + " per " + bill.period();
        boolean onceFirst = oneTimeSaving().signum() > 0 || (oneTimeSaving().signum() < 0 && !isTradeOff());
        String other = (onceFirst ? monthlySaving() : oneTimeSaving()).signum() == 0
                ? ""
                : (isTradeOff() ? ", but " : " and ") + (onceFirst ? monthly : once);
        return "costs " + (onceFirst ? once : monthly) + other + breakEven(oneTimeSaving());
    }

    /// Says when the monthly difference has made up for a one-time difference; empty if it never does.
    private String breakEven(BigDecimal once) {
        if (once.signum() * monthlySaving().signum() >= 0) {
            return "";
        }
        long periods = once.abs()
                .divide(monthlySaving().abs(), 0, RoundingMode.CEILING)
                .longValue();
        return periods > MOST_MONTHS ? "" : " (break-even after " + Plural.of(periods, bill.period()) + ")";
    }

    /// Returns the difference as the rest of a sentence, such as `costs 7,704 EUR less to buy.`
    public String costs() {
        BigDecimal licenses = saving(BillOfMaterials::toConfirm);
        boolean fallback = bill.hasFallbackPrices() || referenceBill.hasFallbackPrices();
        return difference()
                + (fallback ? ", at fallback prices." : ".")
                + (licenses.signum() != 0
                        ? " With the licenses to confirm, it costs "
                                + difference(oneTimeSaving().add(licenses)) + " to buy"
                                + breakEven(oneTimeSaving().add(licenses)) + "."
                        : "");
    }

    private String difference(BigDecimal saving) {
        return saving.signum() == 0
                ? "the same"
                : BillOfMaterialsText.shortMoney(bill, saving.abs()) + (saving.signum() > 0 ? " less" : " more");
    }
}
