package io.faultline.planning.report.summary;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsText;
import io.faultline.planning.result.DesignResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The total of a bill at the user's prices.
///
/// @param amount the one-time total, or the recurring charges if only those have prices
/// @param note what the amount leaves out; may be empty
public record PriceTotal(String amount, String note) {

    /// Returns the total; empty if no line has a price.
    public static Optional<PriceTotal> of(DesignResult design, UnitPrices prices) {
        BillOfMaterials bill = BillOfMaterials.of(design, prices);
        Optional<String> oneTime = format(bill.oneTime());
        Optional<String> recurring = format(bill.recurring());
        List<String> notes = new ArrayList<>();
        recurring.ifPresent(charges -> notes.add(oneTime.isPresent() ? "plus " + charges + " recurring" : "recurring"));
        if (!bill.omitted().isEmpty()) {
            notes.add("partial");
        }
        return oneTime.or(() -> recurring).map(sum -> new PriceTotal(sum, String.join("; ", notes)));
    }

    private static Optional<String> format(BillOfMaterials part) {
        return part.total().map(sum -> (BillOfMaterialsText.shortNumber(sum) + " " + part.currency()).strip());
    }
}
