package io.faultline.planning.status;

import static io.faultline.planning.status.ResilienceVerdict.COVERED;
import static io.faultline.planning.status.ResilienceVerdict.NOT_APPLICABLE;
import static io.faultline.planning.status.ResilienceVerdict.NOT_COVERED;
import static io.faultline.planning.status.ResilienceVerdict.UNKNOWN;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.design.CurrentDesign;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.FailureForecast;
import io.faultline.planning.simulation.LiveFailure;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Judges one cluster for the Today step, `audit` and the sandbox alike. The design rules give each row its
/// verdict, and simulated failures can only make that worse.
public final class ClusterAssessment {
    private final CurrentCluster cluster;
    private final DesignResult assessed;
    private final Set<Need> required = EnumSet.noneOf(Need.class);
    /// The group of each VM, by its name in the design and in the inventory.
    private final Map<String, VmGroup> groups = new HashMap<>();

    private final Map<String, String> dependencies = new HashMap<>();

    private final Predicate<String> workloads;

    private ClusterAssessment(ClusterAssessment all, Predicate<String> workloads) {
        this.workloads = workloads;
        cluster = all.cluster;
        assessed = all.assessed;
        required.addAll(all.required);
        dependencies.putAll(all.dependencies);
        groups.putAll(all.groups);
        groups.values().removeIf(group -> !workloads.test(group.name()));
    }

    /// Runs the design rules.
    public ClusterAssessment(CurrentCluster cluster, Assessor rules) {
        workloads = _ -> true;
        this.cluster = cluster;
        Scenario scenario = cluster.design().scenario();
        required.addAll(scenario.together().wanted());
        required.addAll(scenario.enforcedPolicy().needs().keySet());
        // A custom policy rule would fail every requirement.
        List<String> off = Stream.concat(
                        scenario.off().stream(),
                        rules.customPolicyRules().stream().map(RuleCard::id))
                .toList();
        assessed = rules.assessCurrent(CurrentDesign.under(
                cluster.design(), CalculatedRows.withAllNeeds(scenario).withOff(off)));
        InfrastructureDesign design = assessed.design();
        design.vms().forEach(vm -> groups.put(vm.name(), design.group(vm)));
        cluster.vms()
                .forEach(vm -> Optional.ofNullable(groups.get(vm.name()))
                        .ifPresent(group -> groups.putIfAbsent(vm.source().name(), group)));
        cluster.vms()
                .forEach(vm -> Optional.ofNullable(vm.source().settings().hostDependency())
                        .ifPresent(reason -> dependencies.put(vm.name(), reason)));
    }

    /// Returns the status by the rules alone.
    public ResilienceStatus calculate() {
        return new ResilienceStatus(calculatedRows().build(), cluster.compliance(), List.of());
    }

    CalculatedRows calculatedRows() {
        return new CalculatedRows(cluster, assessed, required, workloads);
    }

    CurrentCluster cluster() {
        return cluster;
    }

    DesignResult assessed() {
        return assessed;
    }

    /// Returns the assessment of only some groups. It runs no rules.
    ClusterAssessment forWorkloads(List<String> names) {
        return new ClusterAssessment(this, names::contains);
    }

    /// Returns the time until an operator fails over.
    Duration decisionTime() {
        return assessed.design().get(ScenarioField.DECISION);
    }

    /// Returns the status with all results of an inventory's failure sweep. A row that lacks a figure stays as
    /// it is, because the sweep has assumed one.
    public ResilienceStatus withSweep(List<FailureResult> results) {
        ResilienceStatus status = calculate();
        for (ResilienceTopic topic : ResilienceTopic.SITUATIONS) {
            if (status.row(topic).verdict() != UNKNOWN) {
                status = withForecasts(
                        status,
                        topic,
                        results.stream()
                                .flatMap(result -> forecast(topic, result).stream())
                                .map(forecast -> forecast.explainedBy(this::withDependency))
                                .toList());
            }
        }
        return status;
    }

    /// The sweep knows a VM that depends on its host only as one without another owner.
    private SimulatedMiss withDependency(SimulatedMiss miss) {
        String reason = dependencies.get(miss.vm());
        return reason != null
                        && (miss.cause() == MissCause.NO_POSSIBLE_OWNER || miss.cause() == MissCause.NOT_CLUSTERED)
                ? new SimulatedMiss(miss.vm(), miss.cause(), reason)
                : miss;
    }

    private static Optional<FailureForecast> forecast(ResilienceTopic topic, FailureResult result) {
        SingleFailure.Kind kind = result.failure().kind();
        return Optional.ofNullable(
                        switch (topic) {
                            case HOST_FAILURE -> kind == SingleFailure.Kind.HOST ? LiveFailure.Kind.HOST : null;
                            case STORAGE_FAILURE ->
                                kind == SingleFailure.Kind.STORAGE ? LiveFailure.Kind.STORAGE : null;
                            case SITE_FAILURE -> kind == SingleFailure.Kind.SITE ? LiveFailure.Kind.SITE : null;
                            case HOST_MAINTENANCE, STORAGE_MOVE, PROCESSORS, QUORUM -> null;
                        })
                .map(live -> FailureForecast.of(live, result));
    }

    /// Returns a status with all simulated failures of one topic.
    ResilienceStatus withForecasts(ResilienceStatus status, ResilienceTopic topic, List<FailureForecast> forecasts) {
        ResilienceRow row = status.row(topic);
        if (forecasts.isEmpty() || row.verdict() == NOT_APPLICABLE) {
            return status;
        }
        Need need = topic.need().orElseThrow();
        Predicate<String> counted = vm -> groups.containsKey(vm)
                && (topic == ResilienceTopic.STORAGE_FAILURE || demand(vm, need).isPresent());
        FailureForecast worst = Collections.max(
                forecasts,
                Comparator.comparing((FailureForecast forecast) -> !meets(need, forecast.only(counted)))
                        .thenComparing(FailureForecast.SEVERITY));
        FailureForecast judged = worst.only(counted);
        ResilienceRow simulated = row.withForecast(worst);
        if (meets(need, judged)) {
            return status.with(row.verdict() == COVERED ? withWorseFigures(simulated, judged) : simulated);
        }
        // The rule has the cause of an interruption that the simulation only measures.
        boolean explained = row.verdict() == NOT_COVERED && judged.isSurvived();
        String miss = missedTarget(need, judged)
                .filter(_ -> judged.isSurvived())
                .map(target -> " That misses the " + target + ".")
                .orElse("");
        ResilienceStatus failed = status.withFailed(
                explained
                        ? simulated
                        : simulated
                                .atBest(NOT_COVERED, ForecastText.describe(judged) + miss)
                                .withBrief(
                                        judged.offline().isEmpty()
                                                ? ""
                                                : ForecastText.stayOff(
                                                        judged.offline().size())));
        return topic == ResilienceTopic.HOST_FAILURE ? withLostQuorum(failed, forecasts) : failed;
    }

    private static ResilienceStatus withLostQuorum(ResilienceStatus status, List<FailureForecast> hostFailures) {
        ResilienceRow quorum = status.row(ResilienceTopic.QUORUM);
        return hostFailures.stream()
                .filter(forecast -> quorum.verdict() != NOT_COVERED
                        && forecast.offline().stream().anyMatch(vm -> vm.cause() == MissCause.QUORUM_LOST))
                .findFirst()
                .map(lost -> status.with(
                        quorum.atBest(NOT_COVERED, "If " + lost.failure().describe() + ", the cluster loses quorum.")))
                .orElse(status);
    }

    private Optional<Demand> demand(String vm, Need need) {
        return Stream.ofNullable(groups.get(vm))
                .flatMap(group -> group.demands().stream())
                .filter(demand -> demand.need() == need)
                .findFirst();
    }

    private boolean meets(Need need, FailureForecast forecast) {
        return forecast.isSurvived()
                && (forecast.failure().kind().isPlanned()
                        ? forecast.interruptions().isEmpty()
                        : missedTarget(need, forecast).isEmpty());
    }

    /// Returns the first target of a VM's own group that the VM misses.
    private Optional<String> missedTarget(Need need, FailureForecast forecast) {
        return forecast.interruptions().stream()
                .flatMap(vm -> demand(vm.name(), need).stream()
                        .flatMap(demand -> Stream.concat(
                                exceeded(
                                        "RTO",
                                        demand.rto().optional(),
                                        vm.recovery().orElse(Duration.ZERO)),
                                exceeded("RPO", demand.rpo().optional(), vm.dataLoss()))))
                .findFirst();
    }

    private static Stream<String> exceeded(String name, Optional<Duration> target, Duration actual) {
        return target
                .filter(limit -> actual.compareTo(limit) > 0)
                .map(limit -> name + " of " + Units.duration(limit))
                .stream();
    }

    /// A row shows the rules' worst case, unless the simulation has exceeded it or the rules have none.
    private ResilienceRow withWorseFigures(ResilienceRow row, FailureForecast worst) {
        Need need = row.topic() == ResilienceTopic.STORAGE_FAILURE
                ? Need.SITE_DISASTER
                : row.topic().need().orElseThrow();
        Optional<RequirementSummary> result = RequirementSummary.of(assessed, need, workloads)
                .filter(known -> known.verdicts().getFirst().technology().equals(row.technology()));
        Duration rpo = result.flatMap(RequirementSummary::rpo)
                .map(RecoveryFigure::value)
                .orElse(Duration.ZERO);
        Duration rto = result.flatMap(RequirementSummary::rto)
                .map(RecoveryFigure::value)
                .orElse(Duration.ZERO);
        if (worst.dataLoss().compareTo(rpo) <= 0 && worst.recoveryTime().compareTo(rto) <= 0) {
            return row;
        }
        String figures = "RPO " + VerdictText.measured(Collections.max(List.of(rpo, worst.dataLoss()))) + ", RTO "
                + VerdictText.measured(Collections.max(List.of(rto, worst.recoveryTime())));
        return row.atBest(
                        COVERED,
                        row.technology().map(Technology::displayName).orElse("Recovery") + ": " + figures + ".")
                .withBrief(figures);
    }
}
