package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.Advisor;
import io.faultline.planning.assessment.compliance.ComplianceBuilder;
import io.faultline.planning.assessment.current.CurrentCompliance;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.ComplianceTable;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.workshop.InventoryReplacement;
import io.faultline.planning.workshop.WorkshopInputs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Calculates the designs of a workshop's clusters, all with the same rules. A call can take seconds per cluster.
public record DesignCalculator(Advisor advisor, ScenarioAnalyses analyses) {

    private static final String NOT_ASSESSED = "Not assessed";

    /// A calculated result that another inventory would change.
    public record VerdictChange(String cluster, String subject, String before, String after) {}

    /// Returns the designs for the selected cluster.
    public WorkshopDesigns designs(WorkshopInputs inputs, CalculationProgress progress) {
        return WorkshopDesigns.of(inputs, advisor, analyses, progress);
    }

    /// Returns whether the policy, or a custom rule, sets any limit.
    public boolean hasLimits(WorkshopInputs inputs) {
        return ComplianceBuilder.hasLimits(inputs.governed().policy(), new Assessor(advisor));
    }

    /// Compares the selected cluster of an inventory with the policy. It has no rows if the inventory is invalid.
    public PolicyCompliance compliance(WorkshopInputs inputs) {
        var rules = new Assessor(advisor);
        return inputs.inventory()
                .filter(_ -> hasLimits(inputs))
                .flatMap(inventory -> inputs.environment()
                        .map(environment -> CurrentCompliance.of(
                                environment, InventoryClusters.of(inventory).volumeBytes(inputs.cluster()), rules)))
                .orElse(PolicyCompliance.NONE);
    }

    /// Compares every cluster with the policy, each with its own answers, and lists those that violate it first.
    /// One whose answers are invalid is left out.
    public ComplianceTable complianceOfAll(WorkshopInputs inputs, CalculationProgress progress) {
        List<ComplianceTable.Column> columns = new ArrayList<>();
        List<String> names = inputs.clusterNames();
        for (int index = 0; index < names.size(); index++) {
            progress.report(index, names.size());
            PolicyCompliance compliance = compliance(inputs.forCluster(names.get(index)));
            if (!compliance.rows().isEmpty()) {
                columns.add(new ComplianceTable.Column(names.get(index), compliance));
            }
        }
        columns.sort(Comparator.comparing(column -> column.compliance().state() != ComplianceState.VIOLATES));
        return new ComplianceTable(List.copyOf(columns));
    }

    /// Assesses each cluster with its own answers. An inventory of one cluster has an empty overview.
    public ClusterOverview overview(WorkshopInputs inputs, CalculationProgress progress) {
        List<String> names = inputs.clusters().size() > 1 ? inputs.clusterNames() : List.of();
        return ClusterOverview.of(IntStream.range(0, names.size())
                .mapToObj(index -> designs(
                        inputs.forCluster(names.get(index)),
                        BackgroundCalculation.part(progress, index, names.size()))));
    }

    /// Compares the current state and the recommended design of each cluster that is in both inventories.
    public List<VerdictChange> compare(InventoryReplacement replacement, CalculationProgress progress) {
        List<String> kept = replacement.before().clusterNames().stream()
                .filter(name -> replacement.successorOf(name).isPresent())
                .toList();
        List<VerdictChange> changes = new ArrayList<>();
        int part = 0;
        for (String old : kept) {
            String name = replacement.successorOf(old).orElseThrow();
            Map<String, String> before = verdicts(
                    replacement.before().forCluster(old),
                    BackgroundCalculation.part(progress, part++, 2 * kept.size()));
            Map<String, String> after = verdicts(
                    replacement.after().forCluster(name),
                    BackgroundCalculation.part(progress, part++, 2 * kept.size()));
            Stream.concat(before.keySet().stream(), after.keySet().stream())
                    .distinct()
                    .map(subject -> new VerdictChange(
                            name,
                            subject,
                            before.getOrDefault(subject, NOT_ASSESSED),
                            after.getOrDefault(subject, NOT_ASSESSED)))
                    .filter(change -> !change.before().equals(change.after()))
                    .forEach(changes::add);
        }
        return changes;
    }

    private Map<String, String> verdicts(WorkshopInputs inputs, CalculationProgress progress) {
        WorkshopDesigns designs = designs(inputs, progress);
        Map<String, String> verdicts = new LinkedHashMap<>();
        designs.current().ifPresent(current -> addVerdicts(verdicts, "Current state", current));
        verdicts.put(
                "Recommended design",
                designs.recommended().map(DesignResult::title).orElse(designs.problem()));
        designs.recommended().ifPresent(design -> {
            addVerdicts(verdicts, "Recommended design", design);
            verdicts.put(
                    "Required changes",
                    design.changes().isEmpty()
                            ? "None"
                            : design.changes().stream().map(Change::text).collect(Collectors.joining("; ")));
        });
        return verdicts;
    }

    private static void addVerdicts(Map<String, String> verdicts, String subject, DesignResult design) {
        design.requirements()
                .forEach(verdict ->
                        verdicts.put(subject + ": " + VerdictText.requirement(verdict), verdict.finalVerdict()));
    }
}
