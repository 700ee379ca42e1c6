package io.faultline.planning.report.summary;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsText;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.verdict.Phrases;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The total of a bill at the user's prices.
///
/// @param amount what is paid once
/// @param recurring such as `1,350 EUR per month`; may be empty
/// @param caveats what the amounts leave out or rest on; may be empty
public record PriceTotal(String amount, String recurring, String caveats) {

    /// Returns the recurring charges and the caveats; may be empty.
    public String note() {
        return recurring.isEmpty() ? caveats : "plus " + recurring + (caveats.isEmpty() ? "" : "; " + caveats);
    }

    /// Returns the total; empty while a main item has no price or no quantity.
    public static Optional<PriceTotal> of(DesignResult design, UnitPrices prices) {
        BillOfMaterials bill = BillOfMaterials.of(design, prices);
        if (!bill.missing().isEmpty()) {
            return Optional.empty();
        }
        String recurring = bill.recurring()
                .total()
                .map(sum -> BillOfMaterialsText.shortMoney(bill, sum) + " per " + bill.period())
                .orElse("");
        String caveats = Stream.of(
                        omissions(bill),
                        bill.hasFallbackPrices() ? "with fallback prices" : "",
                        design.questions().isEmpty() ? "" : "open questions may add purchases")
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        BigDecimal oneTime = bill.oneTime().total().orElse(BigDecimal.ZERO);
        return Optional.of(new PriceTotal(BillOfMaterialsText.shortMoney(bill, oneTime), recurring, caveats));
    }

    /// Returns the total of a design as a sentence, or the items that prevent it.
    public static String describe(DesignResult design, UnitPrices prices) {
        return of(design, prices)
                .map(total -> total.amount + (total.note().isEmpty() ? "" : ", " + total.note()) + ".")
                .orElseGet(() -> "No total. " + BillOfMaterialsText.missing(BillOfMaterials.of(design, prices)));
    }

    /// Says what a total leaves out, such as `without boot drive`; empty if it is complete.
    public static String omissions(BillOfMaterials bill) {
        Optional<String> licenses =
                bill.toConfirm().map(sum -> BillOfMaterialsText.shortMoney(bill, sum) + " for licenses to confirm");
        Stream<String> unpriced = bill.omitted().stream()
                .filter(line -> !line.isMain())
                .map(PriceTotal::noun)
                .distinct();
        List<String> omitted = Stream.concat(unpriced, licenses.stream()).toList();
        return omitted.isEmpty() ? "" : "without " + Phrases.list(omitted);
    }

    private static String noun(BillLine line) {
        return switch (line.kind()) {
            case BOOT_DRIVE -> "boot drives";
            case AZURE_ADOPTION -> line.title();
            default -> line.name().toLowerCase(Locale.ROOT);
        };
    }
}
