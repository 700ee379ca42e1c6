package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.Div;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.ui.advisor.answer.CitedList;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.workshop.Controls;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What decided a design: its requirements, the policy and its purchases.
final class DecidingFactors extends Div {
    DecidingFactors(DesignResult design, Explained rules) {
        add(
                DesignContent.section("Requirements", Controls.list(requirements(design))),
                DesignContent.section("Policy", Controls.list(policy(design))),
                DesignContent.section("Purchases", purchases(design, rules)));
    }

    private static List<String> requirements(DesignResult design) {
        return ComparisonRow.of(List.of(design), Set.of()).stream()
                .flatMap(row -> row instanceof ComparisonRow.Requirement requirement
                        ? Stream.of(describe(requirement, design))
                        : Stream.empty())
                .toList();
    }

    private static String describe(ComparisonRow.Requirement row, DesignResult design) {
        RequirementSummary result = row.resultOf(design).orElseThrow();
        return row.title() + " (target: " + row.target() + "): " + result.technology()
                + result.outcome().map(figure -> ". " + figure).orElse("") + "."
                + (result.problem().isEmpty() ? "" : " " + result.verdict() + ": " + result.problem());
    }

    /// Returns the overall result, and the limits that are violated or that cause a change.
    private static List<String> policy(DesignResult design) {
        PolicyCompliance compliance = design.compliance();
        Stream<String> limits = compliance.rows().stream()
                .filter(row -> row.state() == ComplianceState.VIOLATES
                        || !row.changes().isEmpty())
                .map(row -> row.title() + " (required: " + row.required() + "): "
                        + (row.state() == ComplianceState.VIOLATES ? "violated" : String.join("; ", row.changes()))
                        + ".");
        return compliance.rows().isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(compliance.summary() + "."), limits).toList();
    }

    private static CitedList purchases(DesignResult design, Explained rules) {
        var list = new CitedList(rules);
        list.addStatement(PurchaseSummary.of(design, true) + ".", List.of());
        design.changes().stream()
                .filter(change -> change.isOnBill() && !change.reason().isEmpty())
                .forEach(change -> list.addStatement(
                        change.text() + ". Without it: " + change.reason(),
                        change.causes().stream().limit(1).toList()));
        return list;
    }
}
