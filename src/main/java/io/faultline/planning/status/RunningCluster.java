package io.faultline.planning.status;

import static io.faultline.planning.status.ResilienceVerdict.AT_RISK;
import static io.faultline.planning.status.ResilienceVerdict.COVERED;
import static io.faultline.planning.status.ResilienceVerdict.NOT_APPLICABLE;
import static io.faultline.planning.status.ResilienceVerdict.NOT_COVERED;
import static io.faultline.planning.status.ResilienceVerdict.UNKNOWN;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import io.faultline.advisor.library.RuleFile;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Snapshot;
import io.faultline.planning.assessment.compliance.ComplianceBuilder;
import io.faultline.planning.assessment.current.CurrentCompliance;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.FailureForecast;
import io.faultline.planning.simulation.FailureForecaster;
import io.faultline.planning.simulation.LiveFailure;
import io.faultline.planning.simulation.LiveFailures;
import io.faultline.quorum.QuorumArithmetic;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Assesses one cluster of a running environment, or its standalone hosts, at one moment. Not thread-safe.
public final class RunningCluster {
    /// The scenario of a cluster that no policy applies to.
    public static final Scenario NO_REQUIREMENTS = new Scenario("", Map.of(), Holdings.UNKNOWN, List.of());

    private final Snapshot<FabricState> snapshot;
    private final FabricState state;
    private final Advisor advisor;
    private final Scenario scenario;
    private final InventoryClusters clusters;
    private final Assessor rules;
    private final String cluster;
    /// What the inventory calls the cluster.
    private final String name;
    private final Environment environment;
    private final DesignResult assessed;
    private final List<HostId> hosts;

    /// Runs the design rules.
    ///
    /// @param cluster one of the [#clusters]
    /// @param scenario has the targets, the policy and its exceptions
    /// @throws io.faultline.source.ProblemException if there are no VMs, or a value is out of range
    public RunningCluster(Snapshot<FabricState> snapshot, String cluster, Advisor advisor, Scenario scenario) {
        this.snapshot = snapshot;
        this.cluster = cluster;
        this.advisor = advisor;
        this.scenario = scenario.forCluster(cluster);
        state = snapshot.state();
        rules = new Assessor(advisor);
        clusters = InventoryClusters.of(FabricInventory.of(state, snapshot.now()), rules.limits());
        name = cluster.isEmpty() ? InventoryClusters.UNNAMED : cluster;
        // A custom policy rule would fail every requirement.
        List<String> off = Stream.concat(
                        this.scenario.off().stream(),
                        rules.customPolicyRules().stream().map(RuleCard::id))
                .toList();
        environment = environment(CalculatedRows.withAllNeeds(this.scenario).withOff(off));
        assessed = rules.assessCurrent(environment.current());
        hosts = hosts(state, cluster);
    }

    /// Returns the names of the clusters, and an empty one for any standalone hosts, by their number of running VMs.
    public static List<String> clusters(FabricState state) {
        return state.hosts().stream()
                .filter(host -> !state.isAzure(host.id()))
                .map(FabricInventory::clusterOf)
                .distinct()
                .sorted(Comparator.comparingLong(cluster -> -hosts(state, cluster).stream()
                        .flatMap(host -> state.vmsOn(host).stream())
                        .filter(Vm::holdsMemory)
                        .count()))
                .toList();
    }

    /// Returns what one of the [#clusters] is called on a page.
    public static String titleOf(String cluster) {
        return cluster.isEmpty() ? InventoryClusters.STANDALONE : cluster;
    }

    public static List<HostId> hosts(FabricState state, String cluster) {
        return state.hosts().stream()
                .filter(host -> !state.isAzure(host.id())
                        && FabricInventory.clusterOf(host).equals(cluster))
                .map(Host::id)
                .toList();
    }

    private Environment environment(Scenario answers) {
        return clusters.environment(new EnvironmentOptions(name, false, ""), answers);
    }

    public List<HostId> hosts() {
        return hosts;
    }

    /// Returns the status by the design rules and the live rules, without a simulation.
    public ResilienceStatus calculate() {
        Set<Need> required = EnumSet.noneOf(Need.class);
        required.addAll(scenario.together().wanted());
        required.addAll(scenario.enforcedPolicy().needs().keySet());
        List<Finding> findings = advisor.findings(state, snapshot.now(), hosts::contains).stream()
                .filter(finding -> !scenario.off().contains(finding.rule()))
                .toList();
        List<String> offline = offlineVms();
        List<ResilienceRow> rows = new CalculatedRows(environment, assessed, required)
                .build().stream()
                        .map(this::withoutMisreading)
                        .map(row -> row.topic() == ResilienceTopic.QUORUM ? withVotes(row) : withOffline(row, offline))
                        .map(row -> withFindings(row, findings))
                        .toList();
        return new ResilienceStatus(
                rows,
                ComplianceBuilder.hasLimits(scenario.policy(), rules)
                        ? CurrentCompliance.of(environment(scenario), clusters.volumeBytes(name), rules)
                        : PolicyCompliance.NONE,
                findings.stream()
                        .filter(finding ->
                                rows.stream().noneMatch(row -> row.rules().contains(finding)))
                        .toList(),
                offline);
    }

    /// An inventory describes stand-in storage as an ordinary array, and Site Recovery as Hyper-V Replica.
    private ResilienceRow withoutMisreading(ResilienceRow row) {
        if (row.topic() == ResilienceTopic.STORAGE_FAILURE && new LiveFailures(state, hosts).hasStandInStorage()) {
            return ResilienceRow.of(
                    row.topic(), UNKNOWN, "The redundant storage of this design is not simulated.", List.of());
        }
        boolean inAzure = state.replicas().current().stream()
                .anyMatch(one -> hosts.contains(state.vm(one.primary()).owner())
                        && state.isAzure(state.vm(one.replica()).owner()));
        return inAzure
                        && row.verdict() != NOT_COVERED
                        && row.technology().equals(Optional.of(Technology.HYPER_V_REPLICA))
                ? ResilienceRow.of(
                        row.topic(),
                        UNKNOWN,
                        "The rules do not judge Azure Site Recovery in a running cluster.",
                        List.of())
                : row;
    }

    private List<String> offlineVms() {
        Set<String> responding = state.vms().stream()
                .filter(vm -> LiveFailures.responds(state, vm))
                .map(vm -> vm.id().title())
                .collect(Collectors.toSet());
        return environment.placedVms().stream()
                .map(vm -> vm.source().name())
                .filter(vm -> !responding.contains(vm))
                .toList();
    }

    private static ResilienceRow withOffline(ResilienceRow row, List<String> offline) {
        return offline.isEmpty() || row.verdict() == NOT_APPLICABLE || !ResilienceTopic.SITUATIONS.contains(row.topic())
                ? row
                : row.atBest(
                        AT_RISK,
                        Phrases.shortList(offline) + (offline.size() == 1 ? " is" : " are") + " already offline.");
    }

    /// The design rules count the votes as if every node were up.
    private ResilienceRow withVotes(ResilienceRow row) {
        if (row.verdict() == NOT_APPLICABLE) {
            return row;
        }
        Cluster own = state.clusterOf(hosts.getFirst());
        if (!own.up()) {
            return row.atBest(NOT_COVERED, "The cluster is down.");
        }
        List<String> undetected = state.members(own).stream()
                .filter(node -> !state.host(node).isRunning())
                .map(HostId::name)
                .toList();
        if (!undetected.isEmpty()) {
            return row.atBest(
                    AT_RISK, "The cluster has not yet noticed the loss of " + Phrases.shortList(undetected) + ".");
        }
        QuorumArithmetic votes = QuorumArithmetic.of(state, own);
        return row.atBest(
                COVERED,
                votes.needed() + " of " + Plural.of(votes.total(), "vote") + " required, " + votes.held() + " available"
                        + (own.quorum().witness() == null && own.nodes().size() > 1 ? "; add a witness." : "."));
    }

    private ResilienceRow withFindings(ResilienceRow row, List<Finding> findings) {
        boolean replicated = row.technology().equals(Optional.of(Technology.HYPER_V_REPLICA));
        List<Finding> own = findings.stream()
                .filter(finding -> {
                    List<String> affected = advisor.library()
                            .find(finding.rule())
                            .map(RuleFile::affectedRows)
                            .orElse(List.of());
                    // What endangers the replicas endangers each row that relies on them, and no other.
                    return affected.equals(List.of(ResilienceTopic.SITE_FAILURE.key()))
                            ? replicated
                            : affected.contains(row.topic().key());
                })
                .toList();
        if (own.isEmpty() || row.verdict() == NOT_APPLICABLE) {
            return row;
        }
        Finding worst = own.getFirst();
        boolean decides = worst.weight() == Finding.Weight.BAD && row.verdict().compareTo(AT_RISK) < 0;
        List<Sentence> cited = new ArrayList<>(row.rules());
        cited.addAll(decides ? 0 : cited.size(), own);
        return (decides ? row.atBest(AT_RISK, firstSentence(worst.text())) : row).withRules(List.copyOf(cited));
    }

    private static String firstSentence(String text) {
        int end = text.indexOf(". ");
        return end < 0 ? text : text.substring(0, end + 1);
    }

    /// Returns the failures whose worst decides a topic; none if the simulator cannot cause it here.
    public static List<LiveFailure> failures(FabricState state, String cluster, ResilienceTopic topic) {
        var failures = new LiveFailures(state, hosts(state, cluster));
        return switch (topic) {
            case HOST_MAINTENANCE -> failures.maintenance();
            case HOST_FAILURE -> failures.hostFailures();
            case STORAGE_FAILURE -> failures.storageFailures();
            case STORAGE_MOVE -> failures.storageMoves();
            case SITE_FAILURE -> failures.siteFailures();
            case PROCESSORS, QUORUM -> List.of();
        };
    }

    /// Simulates all failures of a topic, which can only make its verdict worse.
    ///
    /// @param checkpoint is called between steps, and throws if the work must stop
    public ResilienceStatus simulate(ResilienceStatus status, ResilienceTopic topic, Runnable checkpoint) {
        ResilienceRow row = status.row(topic);
        var forecaster =
                new FailureForecaster(snapshot, hosts, assessed.design().get(ScenarioField.DECISION));
        List<FailureForecast> forecasts = row.verdict() == NOT_APPLICABLE
                ? List.of()
                : failures(state, cluster, topic).stream()
                        .map(failure -> forecaster.forecast(failure, checkpoint))
                        .toList();
        if (forecasts.isEmpty()) {
            return status;
        }
        FailureForecast worst = forecasts.stream()
                .filter(forecast -> !meets(topic, forecast))
                .max(FailureForecast.SEVERITY)
                .orElseGet(() -> Collections.max(forecasts, FailureForecast.SEVERITY));
        ResilienceRow simulated = row.withForecast(worst);
        if (meets(topic, worst)) {
            return status.with(row.verdict() == COVERED ? withWorseFigures(simulated, worst) : simulated);
        }
        // The rule has the cause of an interruption that the simulation only measures.
        boolean explained = row.verdict() == NOT_COVERED && worst.isSurvived();
        ResilienceStatus failed =
                status.withFailed(explained ? simulated : simulated.atBest(NOT_COVERED, describeMiss(topic, worst)));
        return forecasts.stream()
                .filter(forecast -> topic == ResilienceTopic.HOST_FAILURE
                        && failed.row(ResilienceTopic.QUORUM).verdict() != NOT_COVERED
                        && forecast.offline().stream().anyMatch(vm -> vm.cause() == MissCause.QUORUM_LOST))
                .findFirst()
                .map(lost -> failed.with(failed.row(ResilienceTopic.QUORUM)
                        .atBest(NOT_COVERED, "If " + lost.failure().describe() + ", the cluster loses quorum.")))
                .orElse(failed);
    }

    private boolean meets(ResilienceTopic topic, FailureForecast forecast) {
        return forecast.isSurvived()
                && (forecast.failure().kind().isPlanned()
                        ? forecast.interruptions().isEmpty()
                        : missedTarget(topic, forecast).isEmpty());
    }

    private Optional<String> missedTarget(ResilienceTopic topic, FailureForecast forecast) {
        Demand demand = assessed.scenario().demand(topic.need().orElseThrow());
        return demand.rto()
                .optional()
                .filter(rto -> forecast.recoveryTime().compareTo(rto) > 0)
                .map(rto -> "RTO of " + Units.duration(rto))
                .or(() -> demand.rpo()
                        .optional()
                        .filter(rpo -> forecast.dataLoss().compareTo(rpo) > 0)
                        .map(rpo -> "RPO of " + Units.duration(rpo)));
    }

    private String describeMiss(ResilienceTopic topic, FailureForecast forecast) {
        return ForecastText.describe(forecast)
                + missedTarget(topic, forecast)
                        .filter(_ -> forecast.isSurvived())
                        .map(target -> " That misses the " + target + ".")
                        .orElse("");
    }

    /// A row shows the rules' worst case, unless the simulation has exceeded it or the rules have none.
    private ResilienceRow withWorseFigures(ResilienceRow row, FailureForecast worst) {
        Need need = row.topic() == ResilienceTopic.STORAGE_FAILURE
                ? Need.SITE_DISASTER
                : row.topic().need().orElseThrow();
        Optional<RequirementSummary> result = assessed.requirement(need)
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
        return row.atBest(
                COVERED,
                row.technology().map(Technology::displayName).orElse("Recovery") + ": RPO "
                        + VerdictText.measured(Collections.max(List.of(rpo, worst.dataLoss()))) + ", RTO "
                        + VerdictText.measured(Collections.max(List.of(rto, worst.recoveryTime()))) + ".");
    }
}
