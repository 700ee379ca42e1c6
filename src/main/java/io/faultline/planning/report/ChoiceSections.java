package io.faultline.planning.report;

import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.DecisionNotes.Position;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.report.text.Rejection;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.units.Plural;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes into the signed part which options were considered, why each was chosen or rejected, and who objected.
record ChoiceSections(DecisionReasons reasons, UnitPrices prices, DecisionNotes notes) {

    void write(SectionWriter out) {
        List<Position> dissent = notes.positions().stream()
                .filter(position -> !position.agrees())
                .toList();
        out.section("Why this option");

        out.prose(Stream.of(
                        standing(),
                        inFavor(),
                        dissent.isEmpty() && notes.objections().isBlank() ? agreement() : "")
                .filter(sentence -> !sentence.isEmpty())
                .collect(Collectors.joining(" ")));
        out.table(
                List.of("Rejected", "Because"),
                Rejection.of(reasons, prices).stream()
                        .map(rejection -> TableRow.of(rejection.options(), rejection.reason()))
                        .toList());

        out.section("Objections");
        // Two participants can have the same name and reason, so equal lines are kept.
        out.nestedBullets(dissent.stream()
                .map(position -> new ReportBlock.Bullet(describe(position), List.of()))
                .toList());
        out.quote(notes.objections());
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
        if (reasons.followsRecommendation()) {
            return found;
        }
        return (found + (notes.reason().isBlank() ? " No rationale is recorded." : "")).strip();
    }

    private static String describe(Position position) {
        return position.participant() + " " + position.stance()
                + (position.reason().isBlank()
                        ? ", and gave no reason."
                        : ": “" + position.reason().strip() + "”");
    }
}
