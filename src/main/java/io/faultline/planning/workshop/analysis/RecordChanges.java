package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.Report;
import io.faultline.planning.workshop.Workshop;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/// Compares the latest record of a workshop with what would be recorded now.
public final class RecordChanges {

    private RecordChanges() {}

    /// Returns a sentence about the difference; empty if there is none, or no record.
    ///
    /// @param reports reads the record of a version
    public static Optional<String> describe(
            Workshop workshop,
            WorkshopDesigns designs,
            int selected,
            UnitPrices prices,
            IntFunction<Optional<Report>> reports) {
        if (workshop.decisions().isEmpty()) {
            return Optional.empty();
        }
        Workshop.FrozenDecision latest = workshop.decisions().getFirst();
        String since = " changed since the latest record (version " + latest.version() + ").";
        if (latest.revision() != workshop.revision()) {
            return Optional.of("The inputs have" + since);
        }
        if (designs.inputs().revision() != workshop.revision() || designs.job().isEmpty()) {
            return Optional.empty();
        }
        String label = latest.design()
                .replaceFirst("^" + Pattern.quote(designs.inputs().cluster() + " · "), "");
        if (!label.equals(designs.labels().get(selected))
                && !designs.choices().findByLabel(label).equals(Optional.of(selected))) {
            return Optional.of("The selected design has" + since);
        }
        return reports.apply(latest.version())
                .flatMap(Report::billOfMaterials)
                .filter(recorded -> !pricesOf(recorded)
                        .equals(pricesOf(BillOfMaterials.of(designs.all().get(selected), prices))))
                .map(_ -> "The prices have" + since);
    }

    private static List<String> pricesOf(BillOfMaterials bill) {
        return bill.items().stream()
                .flatMap(item ->
                        bill.unitPrice(item).stream().map(price -> item.title() + " " + price + " " + bill.currency()))
                .toList();
    }
}
