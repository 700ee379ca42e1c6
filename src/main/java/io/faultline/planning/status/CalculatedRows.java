package io.faultline.planning.status;

import static io.faultline.planning.status.ResilienceVerdict.AT_RISK;
import static io.faultline.planning.status.ResilienceVerdict.COVERED;
import static io.faultline.planning.status.ResilienceVerdict.NOT_APPLICABLE;
import static io.faultline.planning.status.ResilienceVerdict.NOT_COVERED;
import static io.faultline.planning.status.ResilienceVerdict.UNKNOWN;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.TopicSummary;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Words the design rules' verdicts on an environment as the rows of a status. Nothing here is simulated.
final class CalculatedRows {
    /// The rule on the loss of one node. The others on quorum concern more than a host failure.
    private static final String ONE_NODE_QUORUM = "DQU-002";

    private final Environment environment;
    private final DesignResult assessed;
    private final Set<Need> required;

    /// Creates the rows.
    ///
    /// @param assessed the current design under [#withAllNeeds]
    /// @param required the needs that a scenario or a policy states
    CalculatedRows(Environment environment, DesignResult assessed, Set<Need> required) {
        this.environment = environment;
        this.assessed = assessed;
        this.required = required;
    }

    /// Returns a scenario that asks for every situation, with the targets of its policy. The policy's other limits have
    /// their own row, and must not fail these.
    static Scenario withAllNeeds(Scenario scenario) {
        Map<Need, Demand> demands = new EnumMap<>(Need.class);
        for (ResilienceTopic topic : ResilienceTopic.SITUATIONS) {
            Need need = topic.need().orElseThrow();
            Demand stated = scenario.demand(need);
            demands.put(
                    need,
                    scenario.enforcedPolicy()
                            .tighten(stated.wanted() == Told.YES ? stated : Demand.of(need, Told.YES)));
        }
        return scenario.withDemands(demands).withPolicy(OrganizationPolicy.NONE);
    }

    List<ResilienceRow> build() {
        return Stream.of(ResilienceTopic.values())
                .map(topic -> switch (topic) {
                    case HOST_MAINTENANCE, HOST_FAILURE, STORAGE_MOVE, SITE_FAILURE -> situation(topic);
                    case STORAGE_FAILURE -> storage();
                    case PROCESSORS -> processors();
                    case QUORUM -> quorum();
                })
                .toList();
    }

    private ResilienceRow situation(ResilienceTopic topic) {
        Need need = topic.need().orElseThrow();
        RequirementSummary result = assessed.requirement(need).orElse(null);
        if (result == null || environment.vms().isEmpty()) {
            return ResilienceRow.of(topic, NOT_APPLICABLE, "No VM is running.", List.of());
        }
        RequirementVerdict verdict = result.verdicts().getFirst();
        Technology technology = verdict.technology().orElse(null);
        if (technology == null) {
            String gap = topic == ResilienceTopic.SITE_FAILURE
                    ? "No VM has a replica, and no cluster spans two sites."
                    : "No cluster with shared storage restarts the VMs, and none has a replica.";
            return ResilienceRow.of(topic, NOT_COVERED, gap, List.of()).withSuggestion(suggest(need), isExpected(need));
        }
        ResilienceRow row = switch (result.state()) {
            case MET, MET_IF -> ResilienceRow.of(topic, COVERED, covered(technology, verdict), evidence(verdict));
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

    private boolean isExpected(Need need) {
        return required.contains(need)
                || (environment.isClustered()
                        && (need == Need.PLANNED_HOST_MAINTENANCE || need == Need.UNPLANNED_HOST_FAILURE));
    }

    /// Returns whether the VMs would outlast the failure in time, although a rule fails.
    private static boolean isOnlyRisk(RequirementVerdict verdict) {
        return verdict.finalReasons().stream().allMatch(reason -> switch (verdict.need()) {
            case UNPLANNED_HOST_FAILURE ->
                reason.topic() == DesignTopic.CPU_CAPACITY
                        || (reason.topic() == DesignTopic.QUORUM
                                && !reason.rule().equals(ONE_NODE_QUORUM));
            case NO_EXTERNAL_SAN -> reason.topic() == DesignTopic.QUORUM;
            default -> false;
        });
    }

    private static String covered(Technology technology, RequirementVerdict verdict) {
        if (verdict.need() == Need.NO_EXTERNAL_SAN) {
            return technology.displayName() + " keeps the VMs running when a drive fails: RPO 0 s, RTO 0 s.";
        }
        boolean interrupts =
                verdict.rto().filter(rto -> rto.value().isPositive()).isPresent();
        return technology.displayName()
                + (interrupts ? ": " + VerdictText.worstCase(verdict) + "." : ", without downtime.");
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
        if (environment.vms().isEmpty() || assessed.design().storage().kind() == StorageLayout.Kind.POOL) {
            return situation(topic);
        }
        List<String> unprotected = environment.placedVms().stream()
                .filter(vm -> vm.source().replication() == null)
                .map(PlacedVm::name)
                .toList();
        if (unprotected.isEmpty()) {
            ResilienceRow site = situation(ResilienceTopic.SITE_FAILURE);
            boolean same =
                    site.verdict() == COVERED && site.technology().equals(Optional.of(Technology.HYPER_V_REPLICA));
            return ResilienceRow.of(
                            topic,
                            COVERED,
                            same ? site.summary() : "Every VM has a replica to fail over to.",
                            same ? site.rules() : List.of())
                    .withTechnology(Technology.HYPER_V_REPLICA);
        }
        String gap = Phrases.shortList(unprotected) + (unprotected.size() == 1 ? " has" : " have")
                + " no second copy outside one storage system.";
        return ResilienceRow.of(topic, NOT_COVERED, gap, List.of())
                .withSuggestion(
                        unprotected.size() < environment.vms().size()
                                ? Optional.of(Technology.HYPER_V_REPLICA)
                                : suggest(Need.NO_EXTERNAL_SAN),
                        required.contains(Need.NO_EXTERNAL_SAN));
    }

    private ResilienceRow processors() {
        var topic = ResilienceTopic.PROCESSORS;
        if (environment.hosts().size() == 1 || environment.vms().isEmpty()) {
            return ResilienceRow.of(
                    topic,
                    NOT_APPLICABLE,
                    environment.vms().isEmpty() ? "No VM is running." : "There is only one host.",
                    List.of());
        }
        TopicSummary summary = assessed.cpuSummary();
        List<String> kinds = environment.hosts().stream()
                .map(host -> host.processor()
                        .filter(name -> !name.processor().generation().isEmpty())
                        .map(name -> name.processor().words())
                        .orElse(""))
                .distinct()
                .toList();
        boolean alike = kinds.size() == 1
                && summary.state() == VerdictState.MET
                && !kinds.getFirst().isEmpty();
        return ResilienceRow.of(
                topic,
                verdictOf(summary.state()),
                alike ? "All hosts have " + kinds.getFirst() + " processors." : summary.text() + ".",
                worstFirst(assessed.cpuCompatibility().trace()));
    }

    private ResilienceRow quorum() {
        var topic = ResilienceTopic.QUORUM;
        if (!environment.isClustered()) {
            return ResilienceRow.of(topic, NOT_APPLICABLE, "The hosts are not clustered.", List.of());
        }
        TopicSummary summary = assessed.quorumSummary();
        return ResilienceRow.of(
                topic,
                verdictOf(summary.state()),
                summary.state() == VerdictState.MET
                        ? summary.text() + "."
                        : assessed.quorum().text(),
                worstFirst(assessed.quorum().trace()));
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
