package io.faultline.planning.status;

import static io.faultline.planning.status.ResilienceVerdict.AT_RISK;
import static io.faultline.planning.status.ResilienceVerdict.COVERED;
import static io.faultline.planning.status.ResilienceVerdict.NOT_APPLICABLE;
import static io.faultline.planning.status.ResilienceVerdict.NOT_COVERED;
import static io.faultline.planning.status.ResilienceVerdict.PARTLY_COVERED;
import static io.faultline.planning.status.ResilienceVerdict.UNKNOWN;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.TopicSummary;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.units.Plural;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Words the design rules' verdicts on an environment as the rows of a status. Nothing here is simulated.
final class CalculatedRows {
    /// The rule on the loss of one node. The others on quorum concern more than a host failure.
    private static final String ONE_NODE_QUORUM = "DQU-002";

    private static final String RESTRICTED_VMS = "DPL-017";

    private final CurrentCluster cluster;
    private final DesignResult assessed;
    private final Set<Need> required;
    private final Predicate<String> workloads;

    /// The group of each VM that is judged.
    private final List<VmGroup> groups;

    /// Creates the rows.
    ///
    /// @param assessed the current design under [#withAllNeeds]
    /// @param required the needs that a scenario or a policy states
    /// @param workloads selects the groups that the situations are judged for, by name
    CalculatedRows(CurrentCluster cluster, DesignResult assessed, Set<Need> required, Predicate<String> workloads) {
        this.workloads = workloads;
        this.groups = assessed.design().vms().stream()
                .map(assessed.design()::group)
                .filter(group -> workloads.test(group.name()))
                .toList();
        this.cluster = cluster;
        this.assessed = assessed;
        this.required = required;
    }

    /// Returns a scenario that asks for every situation, with the targets of its policy. The policy's other limits have
    /// their own row, and must not fail these. A situation that only some workloads require stays theirs.
    static Scenario withAllNeeds(Scenario scenario) {
        OrganizationPolicy policy = scenario.enforcedPolicy();
        List<Need> wanted = scenario.together().wanted();
        Map<Need, Demand> demands = new EnumMap<>(Need.class);
        for (ResilienceTopic topic : ResilienceTopic.SITUATIONS) {
            Need need = topic.need().orElseThrow();
            Demand stated = scenario.demand(need);
            boolean asStated = stated.wanted() == Told.YES
                    || (wanted.contains(need) && !policy.needs().containsKey(need));
            demands.put(need, tighten(policy, asStated ? stated : Demand.of(need, Told.YES)));
        }
        if (wanted.contains(Need.PLANNED_SITE_MOVE)) {
            demands.put(Need.PLANNED_SITE_MOVE, scenario.demand(Need.PLANNED_SITE_MOVE));
        }
        List<Workload> workloads = scenario.workloads().stream()
                .map(workload -> workload.withDemands(workload.demands().values().stream()
                        .filter(demand -> demands.containsKey(demand.need()))
                        .collect(Collectors.toMap(Demand::need, demand -> tighten(policy, demand)))))
                .toList();
        return scenario.withDemands(demands).withWorkloads(workloads).withPolicy(OrganizationPolicy.NONE);
    }

    private static Demand tighten(OrganizationPolicy policy, Demand demand) {
        return demand.wanted() == Told.YES ? policy.tighten(demand) : demand;
    }

    List<ResilienceRow> build() {
        return Stream.of(ResilienceTopic.values())
                .map(topic -> switch (topic) {
                    case HOST_MAINTENANCE, HOST_FAILURE -> withDependency(situation(topic));
                    case STORAGE_MOVE, SITE_FAILURE -> situation(topic);
                    case STORAGE_FAILURE -> storage();
                    case PROCESSORS -> processors();
                    case QUORUM -> quorum();
                })
                .toList();
    }

    /// Returns the verdict on a planned move, which a status has no row for.
    ResilienceRow plannedSiteMove() {
        return situation(ResilienceTopic.SITE_FAILURE, Need.PLANNED_SITE_MOVE);
    }

    private ResilienceRow situation(ResilienceTopic topic) {
        return situation(topic, topic.need().orElseThrow());
    }

    private ResilienceRow situation(ResilienceTopic topic, Need need) {
        RequirementSummary result =
                RequirementSummary.of(assessed, need, workloads).orElse(null);
        if (result == null || cluster.isIdle()) {
            return ResilienceRow.of(topic, NOT_APPLICABLE, "No VM is running.", List.of());
        }
        RequirementVerdict verdict = result.verdicts().getFirst();
        Technology technology = verdict.technology().orElse(null);
        if (technology == null
                && !(topic == ResilienceTopic.SITE_FAILURE ? cluster.isReplicationKnown() : cluster.isLayoutKnown())) {
            return ResilienceRow.of(
                    topic,
                    UNKNOWN,
                    topic == ResilienceTopic.SITE_FAILURE
                            ? replicationQuestion()
                            : "Are the hosts clustered, and on which storage?",
                    List.of());
        }
        if (technology == null) {
            String gap = topic == ResilienceTopic.SITE_FAILURE
                    ? "No VM has a replica, and no cluster spans two sites."
                    : "No cluster with shared storage restarts the VMs, and none has a replica.";
            String brief = need != Need.SITE_DISASTER
                    ? ""
                    : assessed.design().isVmCountKnown() ? ForecastText.stayOff(groups.size()) : "The VMs stay off";
            return ResilienceRow.of(topic, NOT_COVERED, gap, List.of())
                    .withBrief(brief)
                    .withSuggestion(suggest(need), isExpected(need));
        }
        ResilienceRow row = switch (result.state()) {
            case MET, MET_IF ->
                withExempt(
                        ResilienceRow.of(topic, COVERED, covered(technology, result), evidence(verdict))
                                .withBrief(need == Need.NO_EXTERNAL_SAN ? "No downtime" : result.figure()),
                        result);
            case UNKNOWN -> ResilienceRow.of(topic, UNKNOWN, result.problem(), verdict.questions());
            case NOT_MET ->
                ResilienceRow.of(
                        topic,
                        isOnlyRisk(verdict) ? AT_RISK : NOT_COVERED,
                        result.problem(),
                        cited(verdict.finalReasons()));
        };
        // Every host can migrate, so that says nothing about what its owner expects.
        boolean planned = topic == ResilienceTopic.HOST_MAINTENANCE || topic == ResilienceTopic.STORAGE_MOVE;
        return row.withTechnology(technology).withSuggestion(Optional.empty(), !planned || isExpected(need));
    }

    private String replicationQuestion() {
        return assessed.scenario().have().told(ScenarioField.COPIED_DISKS) == Told.YES
                ? "How many hosts at the second site can start the VMs from the replicated volumes?"
                : "Are the VMs replicated to a second site?";
    }

    /// The rule on restricted VMs speaks of possible owners, which only stand in for a dependency on the host.
    private ResilienceRow withDependency(ResilienceRow row) {
        return cluster.vms().stream()
                .flatMap(vm -> Stream.ofNullable(vm.source().settings().hostDependency())
                        .map(reason -> vm.source().name() + " can run only on its host: " + Phrases.lowerFirst(reason)))
                .findFirst()
                .filter(_ -> row.verdict() == NOT_COVERED && row.cites(RESTRICTED_VMS))
                .map(reason -> row.atBest(NOT_COVERED, reason)
                        .withRules(row.rules().stream()
                                .filter(rule -> !rule.rule().equals(RESTRICTED_VMS))
                                .toList()))
                .orElse(row);
    }

    private boolean isExpected(Need need) {
        return required.contains(need)
                || (cluster.clustered() == Told.YES
                        && (need == Need.PLANNED_HOST_MAINTENANCE || need == Need.UNPLANNED_HOST_FAILURE));
    }

    /// Returns whether the VMs would outlast the failure in time, although a rule fails.
    private static boolean isOnlyRisk(RequirementVerdict verdict) {
        return verdict.finalReasons().stream().allMatch(reason -> switch (verdict.need()) {
            case UNPLANNED_HOST_FAILURE ->
                reason.topic() == DesignTopic.CPU_CAPACITY
                        || (reason.topic() == DesignTopic.QUORUM
                                && !reason.rule().equals(ONE_NODE_QUORUM));
            case PLANNED_HOST_MAINTENANCE -> reason.topic() == DesignTopic.CPU_CAPACITY;
            case NO_EXTERNAL_SAN -> reason.topic() == DesignTopic.QUORUM;
            default -> false;
        });
    }

    /// Counts the VMs that a need is not required of, or that its technology does not support.
    private ResilienceRow withExempt(ResilienceRow row, RequirementSummary result) {
        int all = groups.size();
        int covered = VmCoverage.of(result.verdicts(), all).coveredVms();
        int required = (int) groups.stream()
                .filter(group -> group.technologies().containsKey(result.need()))
                .count();
        int others = all - Math.min(covered, required);
        return others == 0
                ? row
                : row.atBest(
                        PARTLY_COVERED,
                        row.summary() + " It leaves out "
                                + (assessed.design().isVmCountKnown() ? Plural.grouped(others, "VM") : "some VMs")
                                + ".");
    }

    private static String covered(Technology technology, RequirementSummary result) {
        if (result.need() == Need.NO_EXTERNAL_SAN) {
            return technology.displayName() + " keeps the VMs running when a drive fails: RPO 0 s, RTO 0 s.";
        }
        if (result.rto().filter(rto -> !rto.value().isPositive()).isPresent()
                || result.rpo().isEmpty()) {
            return technology.displayName() + ", without downtime.";
        }
        return technology.displayName() + ": RPO " + result.rpo().orElseThrow().text() + ", RTO "
                + result.rto().map(RecoveryFigure::text).orElse("not measured") + ".";
    }

    /// Returns the passed checks on which a verdict rests.
    private static List<Check> evidence(RequirementVerdict verdict) {
        Set<DesignTopic> decisive = switch (verdict.need()) {
            case PLANNED_HOST_MAINTENANCE, PLANNED_SITE_MOVE -> EnumSet.of(DesignTopic.MEMORY);
            case UNPLANNED_HOST_FAILURE -> EnumSet.of(DesignTopic.MEMORY, DesignTopic.QUORUM, DesignTopic.REPLICATION);
            case SITE_DISASTER -> EnumSet.of(DesignTopic.REPLICATION, DesignTopic.QUORUM, DesignTopic.MEMORY);
            case NO_EXTERNAL_SAN -> EnumSet.of(DesignTopic.STORAGE);
            case STORAGE_MOVE_WITHOUT_DOWNTIME -> EnumSet.of(DesignTopic.STORAGE, DesignTopic.PLATFORM);
        };
        return cited(verdict.trace().stream()
                .filter(check -> check.result() == CheckOutcome.PASSED && decisive.contains(check.topic()))
                .toList());
    }

    private static List<Check> cited(List<Check> checks) {
        return Check.firstOfEachRule(
                checks.stream().filter(check -> !check.rule().isEmpty()));
    }

    /// Returns the technology that the rules rate best for a need. Azure is suggested only to those who have it.
    private Optional<Technology> suggest(Need need) {
        return assessed.advice().options().stream()
                .filter(option ->
                        option.fitTo(need) != Option.Fit.NOT_ITS_JOB && option.fitTo(need) != Option.Fit.SUPPORTS)
                .filter(option -> option.technology() != Technology.AZURE_SITE_RECOVERY
                        || assessed.scenario().have().azure() == Told.YES)
                .min(Comparator.comparing((Option option) -> option.fitTo(need)))
                .map(Option::technology);
    }

    /// A pool survives the loss of a drive. On any other storage, only a replica brings a VM back.
    private ResilienceRow storage() {
        var topic = ResilienceTopic.STORAGE_FAILURE;
        if (cluster.isIdle() || assessed.design().storage().kind() == StorageLayout.Kind.POOL) {
            return situation(topic);
        }
        List<String> unprotected = cluster.vmsWithoutReplica();
        boolean replicated = !cluster.vms().isEmpty() && unprotected.isEmpty();
        boolean mirrored = assessed.scenario().have().told(ScenarioField.COPIED_DISKS) == Told.YES;
        if (!replicated && !(cluster.isStorageKnown() && cluster.isReplicationKnown() && !mirrored)) {
            return ResilienceRow.of(
                    topic, UNKNOWN, "Is there a second copy of the disks outside their storage?", List.of());
        }
        if (replicated) {
            ResilienceRow site = situation(ResilienceTopic.SITE_FAILURE);
            boolean same =
                    site.verdict() == COVERED && site.technology().equals(Optional.of(Technology.HYPER_V_REPLICA));
            return ResilienceRow.of(
                            topic,
                            COVERED,
                            same ? site.summary() : "Every VM has a replica to fail over to.",
                            same ? site.rules() : List.of())
                    .withBrief(same ? site.brief() : "")
                    .withTechnology(Technology.HYPER_V_REPLICA);
        }
        String gap = (unprotected.size() == cluster.vms().size()
                        ? "The VMs have"
                        : Phrases.shortList(unprotected) + (unprotected.size() == 1 ? " has" : " have"))
                + " no second copy outside one storage system.";
        return ResilienceRow.of(topic, NOT_COVERED, gap, List.of())
                .withSuggestion(
                        unprotected.size() < cluster.vms().size()
                                ? Optional.of(Technology.HYPER_V_REPLICA)
                                : suggest(Need.NO_EXTERNAL_SAN),
                        required.contains(Need.NO_EXTERNAL_SAN));
    }

    private ResilienceRow processors() {
        var topic = ResilienceTopic.PROCESSORS;
        if (cluster.hostCount() == 1 || cluster.isIdle()) {
            return ResilienceRow.of(
                    topic,
                    NOT_APPLICABLE,
                    cluster.isIdle() ? "No VM is running." : "There is only one host.",
                    List.of());
        }
        TopicSummary summary = assessed.cpuSummary();
        List<String> kinds = assessed.scenario().have().processors().or(List.of()).stream()
                .map(processor -> processor.generation().isEmpty() ? "" : processor.words())
                .distinct()
                .toList();
        boolean alike = kinds.size() == 1
                && summary.state() == VerdictState.MET
                && !kinds.getFirst().isEmpty();
        return ResilienceRow.of(
                        topic,
                        verdictOf(summary.state()),
                        alike ? "All hosts have " + kinds.getFirst() + " processors." : summary.text() + ".",
                        worstFirst(assessed.cpuCompatibility().trace()))
                .withBrief(summary.text());
    }

    private ResilienceRow quorum() {
        var topic = ResilienceTopic.QUORUM;
        if (cluster.clustered() == Told.UNKNOWN) {
            return ResilienceRow.of(topic, UNKNOWN, "Are the hosts clustered?", List.of());
        }
        if (cluster.clustered() == Told.NO) {
            return ResilienceRow.of(topic, NOT_APPLICABLE, "The hosts are not clustered.", List.of());
        }
        TopicSummary summary = assessed.quorumSummary();
        return ResilienceRow.of(
                        topic,
                        verdictOf(summary.state()),
                        summary.state() == VerdictState.MET
                                ? summary.text() + "."
                                : assessed.quorum().text(),
                        worstFirst(assessed.quorum().trace()))
                .withBrief(summary.text());
    }

    private static List<Check> worstFirst(List<Check> checks) {
        return cited(checks.stream()
                .sorted(Comparator.comparing(check -> check.result() != CheckOutcome.FAILED))
                .toList());
    }

    private static ResilienceVerdict verdictOf(VerdictState state) {
        return switch (state) {
            case MET -> COVERED;
            case MET_IF -> AT_RISK;
            case UNKNOWN -> UNKNOWN;
            case NOT_MET -> NOT_COVERED;
        };
    }
}
