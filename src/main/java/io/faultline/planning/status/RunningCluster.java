package io.faultline.planning.status;

import static io.faultline.planning.status.ResilienceVerdict.AT_RISK;
import static io.faultline.planning.status.ResilienceVerdict.COVERED;
import static io.faultline.planning.status.ResilienceVerdict.NOT_APPLICABLE;
import static io.faultline.planning.status.ResilienceVerdict.NOT_COVERED;
import static io.faultline.planning.status.ResilienceVerdict.UNKNOWN;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import io.faultline.advisor.library.RuleFile;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Snapshot;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.FailureForecaster;
import io.faultline.planning.simulation.LiveFailure;
import io.faultline.planning.simulation.LiveFailures;
import io.faultline.quorum.QuorumArithmetic;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Assesses one cluster of a running environment, or its standalone hosts, at one moment. Not thread-safe.
public final class RunningCluster {
    /// The scenario of a cluster that no policy applies to.
    public static final Scenario NO_REQUIREMENTS = new Scenario("", Map.of(), Holdings.UNKNOWN, List.of());

    private final Snapshot<FabricState> snapshot;
    private final FabricState state;
    private final Advisor advisor;
    private final List<String> disabledRules;
    private final String cluster;
    private final CurrentCluster current;
    private final ClusterAssessment assessment;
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
        disabledRules = scenario.forCluster(cluster).off();
        state = snapshot.state();
        var rules = new Assessor(advisor);
        var clusters = InventoryClusters.of(FabricInventory.of(state, snapshot.now()), rules.limits());
        String name = cluster.isEmpty() ? InventoryClusters.UNNAMED : cluster;
        current = CurrentCluster.of(
                clusters.environment(new EnvironmentOptions(name, false, ""), scenario),
                clusters.volumeBytes(name),
                rules);
        assessment = new ClusterAssessment(current, rules);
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

    public List<HostId> hosts() {
        return hosts;
    }

    /// Returns the status by the design rules and the live rules, without a simulation.
    public ResilienceStatus calculate() {
        List<Finding> findings = advisor.findings(state, snapshot.now(), hosts::contains).stream()
                .filter(finding -> !disabledRules.contains(finding.rule()))
                .toList();
        List<String> offline = offlineVms();
        ResilienceStatus repaired = assessment.calculate();
        List<ResilienceRow> rows = repaired.rows().stream()
                .map(this::withoutMisreading)
                .map(row -> row.topic() == ResilienceTopic.QUORUM ? withVotes(row) : withOffline(row, offline))
                .map(row -> withFindings(row, findings))
                .toList();
        return new ResilienceStatus(
                rows,
                repaired.compliance(),
                findings.stream()
                        .filter(finding ->
                                rows.stream().noneMatch(row -> row.rules().contains(finding)))
                        .toList());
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
        return current.vms().stream()
                .map(vm -> vm.source().name())
                .filter(vm -> !responding.contains(vm))
                .toList();
    }

    private static ResilienceRow withOffline(ResilienceRow row, List<String> offline) {
        return offline.isEmpty() || row.verdict() == NOT_APPLICABLE || !ResilienceTopic.SITUATIONS.contains(row.topic())
                ? row
                : row.verdict() == NOT_COVERED
                        ? row.atBest(NOT_COVERED, describe(offline) + " " + row.summary())
                        : row.atBest(AT_RISK, describe(offline));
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
        // Heartbeats can use any cluster network, so they are lost only if every one loses packets.
        List<Network> heartbeats =
                state.networks(own.id()).stream().filter(Network::usedByCluster).toList();
        if (hosts.size() > 1
                && !heartbeats.isEmpty()
                && heartbeats.stream()
                        .noneMatch(network -> network.up() && network.line().lossPercent() == 0)) {
            return row.atBest(AT_RISK, "No cluster network carries the heartbeats without loss.");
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
        List<String> offline = offlineVms();
        if (status.row(topic).verdict() == NOT_APPLICABLE
                || (!offline.isEmpty() && offline.size() == current.vms().size())) {
            return status;
        }
        var forecaster = new FailureForecaster(snapshot, hosts, assessment.decisionTime());
        ResilienceStatus simulated = assessment.withForecasts(
                status,
                topic,
                failures(state, cluster, topic).stream()
                        .map(failure -> forecaster.forecast(failure, checkpoint))
                        .toList());
        // A forecast has only the VMs that respond at its start.
        ResilienceRow row = simulated.row(topic);
        return offline.isEmpty() || row.summary().equals(status.row(topic).summary())
                ? simulated
                : simulated.with(row.atBest(row.verdict(), describe(offline) + " " + row.summary()));
    }

    private static String describe(List<String> offline) {
        return Phrases.shortList(offline) + (offline.size() == 1 ? " is" : " are") + " offline now.";
    }
}
