package io.faultline.planning.report;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.DecisionNotes.Position;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.report.price.CheaperDesign;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.report.summary.PriceTotal;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Writes into the signed part which options were considered, why each was chosen or rejected, and who objected.
record ChoiceSections(DecisionReasons reasons, UnitPrices prices, DecisionNotes notes) {

    void write(SectionWriter out) {
        List<Position> dissent = notes.positions().stream()
                .filter(position -> !position.agrees())
                .toList();
        out.section("Options considered");
        out.prose(standing() + (dissent.isEmpty() && notes.objections().isBlank() ? " " + agreement() : ""));
        List<TableRow> rows = new ArrayList<>();
        boolean priced = reasons.considered().stream()
                .anyMatch(design ->
                        design.isBuilt() && PriceTotal.of(design, prices).isPresent());
        rows.add(row(priced, Optional.of(reasons.chosen()), reasons.chosen().name(), "Chosen", inFavor()));
        reasons.rejected()
                .forEach(option -> rows.add(row(
                        priced,
                        option.design(),
                        option.name() + (option.recommended() ? " (recommended)" : ""),
                        "Rejected",
                        option.reason() + option.design().flatMap(this::price).orElse(""))));
        out.table(priced ? List.of("Option", "Decision", "Total", "Why") : List.of("Option", "Decision", "Why"), rows);
        if (priced && reasons.considered().size() > 1) {
            out.prose("A total covers the purchases, not the hosts, storage and licenses that an option reuses.");
        }

        out.section("Objections");
        if (!dissent.isEmpty()) {
            out.prose(Plural.of(dissent.size(), "objection") + " among the "
                    + Plural.of(notes.positions().size(), "stated position") + ":");
        }
        // Two participants can have the same name and reason, so equal lines are kept.
        out.nestedBullets(dissent.stream()
                .map(position -> new ReportBlock.Bullet(describe(position), List.of()))
                .toList());
        out.quote(notes.objections());
    }

    private TableRow row(boolean priced, Optional<DesignResult> design, String name, String decision, String why) {
        return priced
                ? TableRow.of(name, decision, design.map(this::total).orElse("Not assessed"), why)
                : TableRow.of(name, decision, why);
    }

    private String total(DesignResult design) {
        if (!design.isBuilt()) {
            return "No design";
        }
        return PriceTotal.of(design, prices)
                .map(total -> total.amount() + (total.note().isEmpty() ? "" : ", " + total.note()))
                .orElse("Not fully priced");
    }

    /// Compares the totals, if both are complete. The reader must also see that a rejected design is cheaper.
    private Optional<String> price(DesignResult other) {
        return cheaper(reasons.chosen(), other)
                .map(saving -> " The chosen design " + saving.costs())
                .or(() -> cheaper(other, reasons.chosen()).map(saving -> " This option " + saving.costs()));
    }

    private Optional<CheaperDesign> cheaper(DesignResult design, DesignResult reference) {
        return new PriceList(List.of(design), prices).cheaperThan(reference);
    }

    private String standing() {
        if (reasons.followsRecommendation()) {
            return "The decision follows the advisor's recommendation.";
        }
        return reasons.recommended()
                .map(design -> "The decision differs from the advisor's recommendation, " + design.name() + ".")
                .orElse(
                        reasons.summary().isArchitectureNamed()
                                ? "The advisor recommends no other architecture than the one that the scenario names."
                                : "The advisor recommends none of the designs.");
    }

    private String agreement() {
        int stated = notes.positions().size();
        return "No objection is recorded"
                + (stated == 0
                        ? "."
                        : "; " + Plural.of(stated, "participant") + (stated == 1 ? " agrees." : " agree."));
    }

    /// The assessment may find nothing in favor of a design that people chose for reasons of their own.
    private String inFavor() {
        String found = reasons.inFavor();
        if (reasons.followsRecommendation() && !found.isEmpty()) {
            return found;
        }
        return (found + (notes.reason().isBlank() ? " No rationale is recorded." : " See the rationale above."))
                .strip();
    }

    private static String describe(Position position) {
        return position.participant() + " " + position.stance()
                + (position.reason().isBlank()
                        ? ", and gave no reason."
                        : ": “" + position.reason().strip() + "”");
    }
}
