package io.faultline.planning.assessment.compliance;

import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.CurrentStateFact.VolumeSpace;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignPolicy;
import io.faultline.advisor.facts.PoolCapacity;
import io.faultline.advisor.facts.PoolLayout;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.facts.VmRestriction;
import io.faultline.advisor.facts.WindowsSupport;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.DesignRuleRunner;
import io.faultline.planning.assessment.figures.DesignFigures;
import io.faultline.planning.assessment.figures.PlatformFigures;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.verdict.Change;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Runs the design rules on a cluster or a design, without its exceptions, and gives each limit its worst result.
public final class ComplianceBuilder {

    static final String LAYOUT = "Clustering and storage";
    static final String REPLICATION = "Replication";

    private static final Set<StandardArchitecture> REPLICATING = Set.of(
            StandardArchitecture.REPLICA_PAIR,
            StandardArchitecture.CLUSTER_WITH_REPLICA,
            StandardArchitecture.SITE_RECOVERY,
            StandardArchitecture.STORAGE_REPLICA,
            StandardArchitecture.APPLICATION_REPLICATION);

    private static final Comparator<LimitResult> WORST_LAST =
            Comparator.comparing(LimitResult::state).thenComparingDouble(one -> -ActualFigure.margin(one.result()));

    private final ComplianceSubject subject;
    private final DesignRuleRunner rules;
    private final OrganizationPolicy policy;
    private final List<String> disabled;
    private final InfrastructureDesign design;
    private final RequirementFacts requirements;
    private final List<DesignFact> facts;
    private final Map<OrganizationPolicy, List<RuleResult>> resultsByPolicy = new HashMap<>();

    private ComplianceBuilder(ComplianceSubject subject, DesignRuleRunner rules) {
        this.subject = subject;
        this.rules = rules;
        Scenario scenario = subject.design().scenario();
        policy = scenario.policy();
        disabled = scenario.off();
        design = subject.design().withScenario(scenario.withExemptions(List.of()));
        requirements = new RequirementFacts(subject, rules);
        facts = factsUnder(policy);
    }

    /// Returns whether a policy, or the rule library, has anything to comply with.
    public static boolean hasLimits(OrganizationPolicy policy, DesignRuleRunner rules) {
        return Stream.of(PolicyLimit.values())
                        .anyMatch(limit -> limit.required(policy).isPresent())
                || customRules(rules).findAny().isPresent();
    }

    /// Returns whether a rule decides one of the limits that a policy sets.
    public static boolean decidesLimit(String rule, OrganizationPolicy policy) {
        return Stream.of(PolicyLimit.values())
                .anyMatch(limit ->
                        limit.rules().contains(rule) && limit.required(policy).isPresent());
    }

    /// Returns the compliance with the policy of the subject's scenario.
    public static PolicyCompliance build(ComplianceSubject subject, DesignRuleRunner rules) {
        return hasLimits(subject.design().scenario().policy(), rules)
                ? new ComplianceBuilder(subject, rules).build()
                : PolicyCompliance.NONE;
    }

    /// A custom rule that replaces the rule of a limit decides that limit's row.
    private static Stream<RuleCard> customRules(DesignRuleRunner rules) {
        return rules.customPolicyRules().stream()
                .filter(card -> Stream.of(PolicyLimit.values())
                        .noneMatch(limit -> limit.rules().contains(card.id())));
    }

    private PolicyCompliance build() {
        List<ComplianceRow> rows = new ArrayList<>();
        for (PolicyLimit limit : PolicyLimit.values()) {
            limit.required(policy).ifPresent(required -> rows.add(row(limit, required)));
        }
        customRules(rules).forEach(card -> rows.add(row(card)));
        return new PolicyCompliance(List.copyOf(rows));
    }

    private List<DesignFact> factsUnder(OrganizationPolicy limits) {
        var context = new CheckContext(design.withScenario(design.scenario().withPolicy(limits)), rules.limits());
        boolean volumesSized = subject.otherFacts().stream()
                .anyMatch(fact ->
                        fact instanceof VolumeSpace space && space.volume().isEmpty());
        // An existing second site is another cluster, which has its own version.
        Predicate<DesignFact> irrelevant = fact -> (fact instanceof PoolCapacity && volumesSized)
                || (subject.existing() && fact instanceof WindowsSupport support && support.secondSite());
        return Stream.of(DesignFigures.of(context).facts(), subject.otherFacts(), requirements.facts())
                .flatMap(List::stream)
                .filter(irrelevant.negate())
                .toList();
    }

    private List<RuleResult> resultsUnder(OrganizationPolicy limits) {
        return resultsByPolicy.computeIfAbsent(limits, _ -> {
            DesignPolicy described = PlatformFigures.describe(limits, rules.limits());
            return rules.check(
                    facts.stream()
                            .map(fact -> fact instanceof DesignPolicy ? described : fact)
                            .toList(),
                    List.of());
        });
    }

    /// A design has one resiliency, but the volumes of an inventory can each have their own.
    private List<RuleResult> resultsFor(PolicyLimit limit) {
        if (limit != PolicyLimit.RESILIENCY_TYPE || subject.mixedResiliency().isEmpty()) {
            return resultsUnder(limit.isolate(policy));
        }
        return rules.check(
                facts.stream()
                        .flatMap(fact -> fact instanceof PoolLayout pool
                                ? subject.mixedResiliency().stream().map(pool::with)
                                : Stream.of(fact))
                        .toList(),
                List.of());
    }

    private List<LimitResult> judge(List<RuleResult> results, Predicate<RuleResult> selected) {
        return results.stream()
                .filter(selected)
                .map(result -> LimitResult.of(result, subject, facts))
                .toList();
    }

    private ComplianceRow row(PolicyLimit limit, String required) {
        List<LimitResult> results = judge(resultsFor(limit), result -> limit.covers(result, policy)).stream()
                .map(result -> switch (limit) {
                    case SITE_CAPACITY -> result.forPartialReplication(facts);
                    case WITNESS_TYPE -> result.forWitnessType();
                    default -> result;
                })
                .toList();
        Optional<LimitResult> worst = results.stream().max(WORST_LAST);
        String ownRule = limit.rules().getFirst();
        Optional<String> unreported = unreportedFigure(limit, worst);
        ComplianceState state = unreported.isPresent()
                ? ComplianceState.UNKNOWN
                : worst.map(LimitResult::state).orElse(ComplianceState.NOT_APPLICABLE);
        boolean waivedByOwnRule = limit == PolicyLimit.SPARE_HOSTS || unreported.isPresent();
        List<String> exceptionRules = waivedByOwnRule ? List.of(ownRule) : objectingRules(results);
        return new ComplianceRow(
                limit.key,
                limit.title,
                required,
                waive(state, exceptionRules),
                unreported
                        .map(ComplianceBuilder::missing)
                        .or(() -> worst.map(one -> actual(limit, one)))
                        .filter(_ -> state != ComplianceState.UNKNOWN || waive(state, exceptionRules) == state)
                        .orElse(""),
                unreported
                        .map(name -> "The result depends on a value that is not specified: " + name + ".")
                        .or(() -> worst.map(LimitResult::detail))
                        .orElse(""),
                worst.filter(_ -> unreported.isEmpty())
                        .map(one -> one.result().rule())
                        .orElse(ownRule),
                state.compareTo(ComplianceState.UNKNOWN) >= 0 ? exceptionRules : List.of(),
                changesFor(causingRules(limit)));
    }

    private ComplianceRow row(RuleCard card) {
        List<LimitResult> results = judge(
                        resultsUnder(policy), result -> result.rule().equals(card.id()))
                .stream()
                .map(result -> result.forAssumedHosts(subject))
                .toList();
        Optional<LimitResult> worst = results.stream().max(Comparator.comparing(LimitResult::state));
        List<String> exceptionRules = objectingRules(results);
        return new ComplianceRow(
                card.id(),
                card.title(),
                card.fact().startsWith(RuleCard.INTERNAL_SOURCE)
                        ? card.fact().substring(RuleCard.INTERNAL_SOURCE.length())
                        : card.id(),
                waive(worst.map(LimitResult::state).orElse(ComplianceState.NOT_APPLICABLE), exceptionRules),
                worst.map(one -> one.missing().isEmpty() ? one.result().shortText() : missing(one.missing()))
                        .orElse(""),
                worst.map(LimitResult::detail)
                        .orElse("The rule reported nothing. It does not apply, or the facts that it needs are absent."),
                card.id(),
                exceptionRules,
                changesFor(List.of(card.id())));
    }

    private static List<String> objectingRules(List<LimitResult> results) {
        return results.stream()
                .filter(one -> one.state() != ComplianceState.COMPLIES)
                .map(one -> one.result().rule())
                .distinct()
                .toList();
    }

    private ComplianceState waive(ComplianceState state, List<String> exceptionRules) {
        boolean objects = state == ComplianceState.VIOLATES || state == ComplianceState.UNKNOWN;
        return objects && disabled.containsAll(exceptionRules) ? ComplianceState.WAIVED : state;
    }

    /// Returns a figure that is missing although no rule asks for it, because the fact that it would be in is absent.
    private Optional<String> unreportedFigure(PolicyLimit limit, Optional<LimitResult> worst) {
        if (worst.filter(one -> one.state() != ComplianceState.COMPLIES).isPresent()) {
            return Optional.empty();
        }
        return switch (limit) {
            case STORAGE_HEADROOM -> Optional.of("Sizes of volumes and disks").filter(_ -> worst.isEmpty());
            case SPARE_HOSTS, CLOUD_SERVICES, WITNESS_TYPE, RESILIENCY_TYPE, S2D_NODES ->
                Optional.of(LAYOUT).filter(_ -> !subject.layoutKnown());
            case ARCHITECTURE -> {
                boolean mayReplicate = !subject.replicationKnown()
                        && policy.forbiddenArchitectures().stream().anyMatch(REPLICATING::contains);
                yield subject.layoutKnown() ? Optional.of(REPLICATION).filter(_ -> mayReplicate) : Optional.of(LAYOUT);
            }
            default -> Optional.empty();
        };
    }

    private String actual(PolicyLimit limit, LimitResult worst) {
        if (worst.state() == ComplianceState.UNKNOWN) {
            return missing(limit.need().map(requirements::missingFigure).orElse(worst.missing()));
        }
        return limit == PolicyLimit.SPARE_HOSTS
                        && worst.result().matched(VmRestriction.class).isEmpty()
                ? spareHosts(worst.state())
                : ActualFigure.of(limit, worst.result());
    }

    private static String missing(String figure) {
        return figure.isEmpty() ? "" : "missing: " + figure;
    }

    /// Returns the most spare hosts, up to those required, to which the rules do not object.
    private String spareHosts(ComplianceState state) {
        int required = policy.spareHosts().orElse(0);
        if (state == ComplianceState.COMPLIES) {
            return "N+" + required;
        }
        for (int spare = required - 1; spare > 0; spare--) {
            Optional<Integer> tried = Optional.of(spare);
            List<RuleResult> results = rules.check(
                    factsUnder(PolicyLimit.SPARE_HOSTS.isolate(policy).with(fewer -> fewer.spareHosts = tried)),
                    List.of());
            ComplianceState reached = judge(results, result -> PolicyLimit.SPARE_HOSTS.covers(result, policy)).stream()
                    .map(LimitResult::state)
                    .reduce(ComplianceState.COMPLIES, (one, other) -> one.compareTo(other) >= 0 ? one : other);
            if (reached != ComplianceState.VIOLATES) {
                return (reached == ComplianceState.COMPLIES ? "Only N+" : "At most N+") + spare;
            }
        }
        return "No spare host";
    }

    /// One spare host is what host maintenance and host failure need without any policy. A change does not say at which
    /// site capacity was short, so it stands in the row of its resource.
    private List<String> causingRules(PolicyLimit limit) {
        return switch (limit) {
            case SPARE_HOSTS ->
                policy.spareHosts().orElse(0) > 1 ? limit.rules() : List.of(OrganizationPolicy.SPARE_HOSTS_RULE);
            case SITE_CAPACITY -> List.of();
            default -> limit.rules();
        };
    }

    private List<String> changesFor(List<String> ruleIds) {
        return subject.changes().stream()
                .filter(change -> change.causes().stream().anyMatch(cause -> ruleIds.contains(cause.rule())))
                .map(Change::text)
                .toList();
    }
}
