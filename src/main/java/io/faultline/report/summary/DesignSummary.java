package io.faultline.report.summary;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.UnitPrices;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.design.StorageLayout;
import io.faultline.report.BillOfMaterials;
import io.faultline.result.DesignResult;
import io.faultline.result.failure.FailureResult;
import io.faultline.result.verdict.Check;
import io.faultline.result.verdict.RequirementVerdict;
import io.faultline.result.verdict.VerdictState;
import io.faultline.units.Plural;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// One design as the screens show it.
///
/// @param name short, and different from the names of the other designs
/// @param byWorkload one result for each need of each workload
public record DesignSummary(
        DesignResult assessed, String name, List<RequirementSummary> byWorkload, List<DesignCondition> conditions) {

    /// Summarizes a design.
    ///
    /// @param sweep its simulated single failures; empty without an inventory
    public static DesignSummary of(DesignResult design, String name, List<FailureResult> sweep) {
        return new DesignSummary(
                design,
                name,
                design.requirements().stream()
                        .sorted(Comparator.comparing(RequirementVerdict::need))
                        .map(verdict -> RequirementSummary.of(design, WorstCaseResult.of(verdict, sweep)))
                        .toList(),
                DesignCondition.allOf(design));
    }

    /// Returns whether the design uses any technology. Otherwise it only explains why there is no design.
    public boolean isBuilt() {
        return !assessed.design().technologies().isEmpty();
    }

    /// Returns one result for each need.
    public List<RequirementSummary> requirements() {
        return Stream.of(Need.values())
                .flatMap(need -> requirement(need).stream())
                .toList();
    }

    public Optional<RequirementSummary> requirement(Need need) {
        List<RequirementSummary> workloads =
                byWorkload.stream().filter(result -> result.need() == need).toList();
        return workloads.isEmpty()
                ? Optional.empty()
                : Optional.of(RequirementSummary.merge(
                        workloads, assessed.design().groups().size()));
    }

    public List<RequirementSummary> failed() {
        return requirements().stream()
                .filter(result -> result.state() == VerdictState.NOT_MET)
                .toList();
    }

    /// Returns the worst state of its requirements.
    public VerdictState state() {
        return byWorkload.stream()
                .map(RequirementSummary::state)
                .max(Comparator.naturalOrder())
                .orElse(VerdictState.MET);
    }

    /// Returns the state in words, such as `1 of 3 requirements not met`.
    public String status() {
        List<RequirementSummary> results = requirements();
        VerdictState worst = state();
        long affected =
                results.stream().filter(result -> result.state() == worst).count();
        String all = Plural.of(results.size(), "requirement");
        String some = affected == results.size() ? all : affected + " of " + all;
        return switch (worst) {
            case MET -> results.isEmpty() ? "No requirements" : all + " met";
            case MET_IF -> all + " met with " + (dependsOnlyOnPurchases() ? "purchases" : "conditions");
            case UNKNOWN -> some + " unknown";
            case NOT_MET -> some + " not met";
        };
    }

    public List<Check> questions() {
        return assessed.questions();
    }

    public List<Check> unchecked() {
        return assessed.checks(CheckOutcome.NOT_CHECKED);
    }

    public TopicSummary cpu() {
        return TopicSummary.ofCpu(assessed);
    }

    public TopicSummary quorum() {
        return TopicSummary.ofQuorum(assessed);
    }

    /// Returns the purchases in one line, such as `7 hosts, 31 S2D drives, licenses`.
    public String purchases() {
        return PurchaseSummary.of(assessed, false);
    }

    /// Returns the same line with the size of the hosts, such as `3 hosts (16 cores, 192 GB), licenses`.
    public String purchasesWithSizes() {
        return PurchaseSummary.of(assessed, true);
    }

    /// Returns the storage of the primary site as a sentence.
    public String storage() {
        StorageLayout.Kind kind = assessed.design().topology().storage();
        return (kind == StorageLayout.Kind.SAN ? "SAN storage" : kind.title()) + ".";
    }

    /// Returns the total of the bill; empty if none of its lines has a price.
    public Optional<PriceTotal> total(UnitPrices prices) {
        return PriceTotal.of(BillOfMaterials.of(assessed, prices));
    }

    /// Returns the main drawback as a sentence; empty unless the design [is built][#isBuilt()].
    public String drawback() {
        return new DesignDrawbacks(assessed).mainDrawback();
    }

    /// Returns the failures for which the design plans no recovery, such as `site failure`.
    public List<String> notCovered() {
        return new DesignDrawbacks(assessed).notCovered();
    }

    /// Returns `Includes 20% growth.`; empty without growth.
    public String growth() {
        Holdings stated = assessed.design().values().stated();
        String period = stated.get(ScenarioField.GROWTH_YEARS)
                .map(years -> " a year for " + Plural.of(years, "year"))
                .orElse("");
        return stated.get(ScenarioField.GROWTH_PERCENT)
                .filter(percent -> percent > 0)
                .map(percent -> "Includes " + percent + "% growth" + period + ".")
                .orElse("");
    }

    /// Returns one statement of each rule that judged the design, in the order of the rule IDs.
    public List<Sentence> appliedRules() {
        Map<String, Sentence> byRule = new TreeMap<>();
        Stream.<Stream<? extends Sentence>>of(
                        assessed.requirements().stream()
                                .flatMap(
                                        verdict -> Stream.concat(verdict.reasons().stream(), verdict.trace().stream())),
                        assessed.changes().stream().flatMap(change -> change.causes().stream()),
                        assessed.choice().stream().flatMap(choice -> choice.trace().stream()),
                        assessed.advice().design().because().stream(),
                        assessed.advice().design().despite().stream(),
                        assessed.advice().design().doesNotProtect().stream())
                .<Sentence>flatMap(statements -> statements)
                .filter(statement -> !statement.rule().isEmpty())
                .forEach(statement -> byRule.putIfAbsent(statement.rule(), statement));
        return List.copyOf(byRule.values());
    }

    /// Returns what must be bought for a requirement although the user did not ask for it, such as `memory`.
    public List<String> additionalPurchases(RequirementSummary result) {
        return result.verdicts().stream()
                .flatMap(verdict -> verdict.conditions().stream())
                .filter(change -> change.isPurchase()
                        && !DesignCondition.isRequested(
                                change, assessed.design().scenario()))
                .map(change -> change.piece().title())
                .distinct()
                .toList();
    }

    private boolean dependsOnlyOnPurchases() {
        return assessed.limits().isEmpty()
                && assessed.changes().stream()
                        .allMatch(change -> DesignCondition.of(change).isEmpty());
    }
}
