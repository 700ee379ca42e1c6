package io.faultline.planning.report.price;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.summary.PriceTotal;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The user's prices for all designs of an assessment. They never change the order of the designs.
///
/// @param designs with distinct names
public record PriceList(List<DesignResult> designs, UnitPrices prices) {

    /// Returns the list with the prices of the scenario, and the designs named as on the screens.
    public static PriceList of(Assessment assessment) {
        List<DesignResult> all = assessment.allDesigns();
        return new PriceList(
                AssessmentSummary.of(all, index -> all.get(index).failures()).designs(),
                assessment.scenario().prices());
    }

    /// Returns one row for each price that any design needs, with the recurring ones last.
    public List<PriceRow> rows() {
        return PriceRow.of(allItems());
    }

    /// Returns whether any item of any design has a price.
    public boolean hasPrices() {
        return allItems().hasPrices();
    }

    private BillOfMaterials allItems() {
        List<BillLine> lines = designs.stream()
                .flatMap(design -> BillOfMaterials.of(design, prices).items().stream())
                .toList();
        return BillOfMaterials.of("", prices, lines, "", List.of());
    }

    /// Says by which quantity each design multiplies the price of a row, such as `× 4 (Stretch cluster)`.
    public String quantities(PriceRow row) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (DesignResult design : designs) {
            List<BillLine> lines = BillOfMaterials.of(design, prices).items().stream()
                    .filter(line -> PriceKey.of(line).equals(row.key()))
                    .toList();
            if (!lines.isEmpty()) {
                var own = new PriceRow(row.key(), row.name(), BillOfMaterials.of("", prices, lines, "", List.of()));
                names.computeIfAbsent(own.multiplier(), _ -> new ArrayList<>()).add(design.name());
            }
        }
        return names.entrySet().stream()
                .map(same -> same.getKey() + " ("
                        + (designs.size() > 1 && same.getValue().size() == designs.size()
                                ? "all designs"
                                : String.join(" and ", same.getValue()))
                        + ")")
                .collect(Collectors.joining("; "));
    }

    /// Returns, by the name of each design that can be built, its total or the items that prevent one.
    public Map<String, String> totals() {
        Map<String, String> totals = new LinkedHashMap<>();
        designs.stream()
                .filter(DesignResult::isBuilt)
                .forEach(design -> totals.put(design.name(), PriceTotal.describe(design, prices)));
        return totals;
    }

    /// Returns the best of the designs that meet every requirement and cost less than the given one.
    public Optional<CheaperDesign> cheaperThan(DesignResult reference) {
        return designs.stream()
                .flatMap(design -> CheaperDesign.of(design, reference, prices).stream())
                .min(CheaperDesign.BEST_FIRST);
    }
}
