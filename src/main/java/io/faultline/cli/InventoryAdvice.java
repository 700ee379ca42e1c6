package io.faultline.cli;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Workload;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.assessment.current.SizingFigures;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.report.EnvironmentFindings;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.report.json.ComplianceJson;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.FailureSweep;
import io.faultline.planning.status.ClusterAssessment;
import io.faultline.planning.status.TodayColumn;
import io.faultline.source.Ambiguity;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// What `advise --inventory` adds to the advice: one cluster of the inventory, its figures and its failures.
record InventoryAdvice(
        Inventory inventory,
        Environment environment,
        List<SizingFigure> figures,
        AnalysisSubject current,
        CurrentCluster cluster,
        ProductLimits limits) {

    /// @param problem why the subject cannot be simulated; otherwise empty
    record Sweep(List<FailureResult> results, String problem) {}

    /// Selects the cluster, and prints its warnings and assumptions on standard error.
    static InventoryAdvice read(
            Path scenarioFile, Scenario scenario, Inventory inventory, EnvironmentOptions options, Advisor advisor) {
        requireMatch(scenarioFile, scenario);
        ProductLimits limits = advisor.library().limits();
        InventoryClusters clusters = InventoryClusters.of(inventory, limits);
        Environment environment = clusters.environment(options, scenario);
        requireMembers(
                scenarioFile, scenario.workloads(), environment.scenario().workloads(), inventory);
        List<String> names = clusters.summaries().stream()
                .map(InventoryClusters.Summary::name)
                .toList();
        if (options.cluster().isEmpty() && names.size() > 1) {
            System.err.println("Note: Using " + names.getFirst() + ", which has the most VMs. Select another with "
                    + "--cluster: " + String.join(", ", names.subList(1, names.size())) + ".");
        }
        environment.platformNotice().ifPresent(notice -> System.err.println("Note: " + notice));
        environment.warnings().forEach(Answers::warn);
        environment.assumptions().forEach(assumption -> System.err.println("Assumption: " + assumption));
        AnalysisSubject current = AnalysisSubject.current(environment, advisor);
        var assessor = new Assessor(advisor);
        var cluster = CurrentCluster.of(
                environment,
                clusters.volumeBytes(options.cluster().isEmpty() ? names.getFirst() : options.cluster()),
                assessor);
        return new InventoryAdvice(
                inventory, environment, SizingFigures.of(environment, assessor), current, cluster, limits);
    }

    /// Without `match` a workload would have no VMs, and its requirements would go unchecked.
    private static void requireMatch(Path file, Scenario scenario) {
        for (Workload workload : scenario.workloads()) {
            if (workload.match().isEmpty()) {
                throw ProblemException.of(Problem.at(
                                file.toString(),
                                0,
                                workload.name(),
                                "The workload '" + workload.name() + "' has no match, so no VM of the inventory "
                                        + "belongs to it.")
                        .maybe("List its VMs by name or pattern, such as match: ['SQL*', ERP01]."));
            }
        }
    }

    /// A mistyped pattern would leave the requirements of a workload unchecked. Its VMs may be in another cluster.
    private static void requireMembers(Path file, List<Workload> stated, List<Workload> assessed, Inventory inventory) {
        for (Workload workload : TierMatcher.findEmpty(stated, inventory)) {
            // A VM also answers to the name that the import has given it.
            if (assessed.stream().noneMatch(other -> other.name().equals(workload.name()))) {
                String message = "No VM of the inventory belongs to the workload '" + workload.name()
                        + "', whose match is " + workload.match() + ".";
                throw ProblemException.of(Problem.at(file.toString(), 0, workload.name(), message)
                        .maybe("Correct its match, move it before a workload that takes its VMs, or remove it. "
                                + Ambiguity.UPGRADE_STEP));
            }
        }
    }

    Scenario scenario() {
        return environment.scenario();
    }

    EnvironmentFindings findings(DesignResult design, boolean simulate) {
        return new EnvironmentFindings(
                environment,
                Optional.of(inventory),
                figures,
                simulate ? sweep(current).results() : List.of(),
                design.failures(),
                EnvironmentFindings.ONE_CLUSTER,
                cluster.compliance());
    }

    Optional<TodayColumn> today(EnvironmentFindings findings, Assessor rules) {
        return TodayColumn.of(new ClusterAssessment(cluster, rules), findings.currentFailures());
    }

    /// Simulates the failure of each host, storage system and site of a design.
    Sweep sweep(DesignResult design) {
        return sweep(AnalysisSubject.proposed(environment, design));
    }

    /// Returns the `environment` object.
    ///
    /// @param sweeps one for each design; empty without `--prove`
    ObjectNode json(List<Sweep> sweeps) {
        ObjectNode node = EnvironmentJson.of(environment, figures);
        Sweep today = sweeps.isEmpty() ? new Sweep(List.of(), "") : sweep(current);
        node.set("currentDesign", AssessmentJson.design(current.assessed().withSweep(today.results())));
        ComplianceJson.addTo(node, cluster.compliance());
        if (!sweeps.isEmpty()) {
            node.set("current", EnvironmentJson.of(today));
            ArrayNode array = node.putArray("designs");
            sweeps.forEach(sweep -> array.add(EnvironmentJson.of(sweep)));
        }
        return node;
    }

    private static Sweep sweep(AnalysisSubject subject) {
        try {
            FailureSweep sweep = new FailureSweep(subject);
            return new Sweep(sweep.failures().stream().map(sweep::run).toList(), "");
        } catch (ProblemException impossible) {
            String problem = impossible.problems().getFirst().message();
            Answers.warn(subject.title() + ": the failures are not simulated. " + problem);
            return new Sweep(List.of(), problem);
        }
    }
}
