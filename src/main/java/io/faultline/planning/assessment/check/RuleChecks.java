package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.DECISION;
import static io.faultline.advisor.ScenarioField.GUEST_BOOT;
import static io.faultline.advisor.ScenarioField.GUEST_CLUSTERS;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.SPARE_MEMORY_FOR_ONE_HOST;
import static io.faultline.advisor.ScenarioField.USABLE_CAPACITY;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_APART;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.DesignReview;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Line;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Prerequisite;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.advisor.history.RuleHistory;
import io.faultline.fabric.Witness;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignFinding;
import io.faultline.planning.result.verdict.Phrases;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Adapts a finished design to the scenario rules for their findings, and turns what custom ones report into checks.
///
/// The rules see one kind of workload at a time, with only the requirements and technologies that apply to it, so that
/// a finding about one workload does not block another.
public final class RuleChecks {

    /// Runs the rules; implementations may cache.
    @FunctionalInterface
    public interface Reviewer {
        DesignReview review(Scenario built, List<DesignReview.Selection> selections);
    }

    /// What requirements that are reviewed together have in common.
    ///
    /// @param withinTargets keeps a workload whose targets cannot be met from blocking similar ones
    private record Slice(
            Workload.Kind kind,
            boolean applicationReplicated,
            Map<Need, Technology> technologies,
            boolean withinTargets) {}

    /// In released libraries, these are not marked as superseded.
    private static final List<String> MEMORY_PREREQUISITES = List.of("FC-013", "LM-018", "HR-015");

    /// The rule that sums up the prerequisites of Storage Spaces Direct for Failover Clustering.
    private static final String POOL_PREREQUISITE = "FC-012";

    private final CheckContext context;
    private final DesignValues values;
    private final Reviewer reviewer;
    private final Set<String> customRules;
    private final Supplier<List<Change>> witnesses;
    private final Holdings holdings;
    private final Set<Finding> found = new LinkedHashSet<>();
    private final Set<String> blocking = new HashSet<>();

    public RuleChecks(
            CheckContext context, Reviewer reviewer, Set<String> customRules, Supplier<List<Change>> witnesses) {
        this.witnesses = witnesses;
        this.customRules = customRules;
        this.context = context;
        this.values = context.values;
        this.reviewer = reviewer;
        holdings = builtHoldings();
    }

    /// Adds the custom rules' checks to each result.
    ///
    /// @param ofWhole the findings on the design's scenario with all its workloads
    public void addTo(List<RequirementResult> results, List<Finding> ofWhole) {
        found.addAll(ofWhole);
        Set<String> firedOnWhole = ofWhole.stream().map(Finding::rule).collect(Collectors.toSet());
        Set<String> firedOnSlice = new HashSet<>();
        Set<Integer> missingTargets = results.stream()
                .filter(RequirementResult::missesTarget)
                .map(result -> result.requirement().group().index())
                .collect(Collectors.toSet());
        Map<Slice, List<RequirementResult>> slices = new LinkedHashMap<>();
        for (RequirementResult result : results) {
            VmGroup group = result.requirement().group();
            Slice slice = new Slice(
                    group.kind(),
                    group.applicationReplicated(),
                    group.technologies(),
                    !missingTargets.contains(group.index()));
            slices.computeIfAbsent(slice, _ -> new ArrayList<>()).add(result);
        }
        slices.forEach((slice, members) -> {
            DesignReview review = reviewer.review(scenario(slice, members), selections(slice));
            for (Finding finding : review.findings()) {
                firedOnSlice.add(finding.rule());
                if (!firedOnWhole.contains(finding.rule())) {
                    found.add(finding);
                }
            }
            Map<Need, List<RemediableCheck>> byNeed = new EnumMap<>(Need.class);
            for (RequirementResult member : members) {
                member.addReported(
                        byNeed.computeIfAbsent(member.requirement().need(), _ -> checks(review, member.requirement())));
            }
        });
        for (Finding finding : ofWhole) {
            if (finding.weight() == Finding.Weight.BAD
                    && !firedOnSlice.contains(finding.rule())
                    && !isAboutUncoveredNeed(finding)) {
                results.stream()
                        .filter(result -> blocks(finding, result.requirement()))
                        .forEach(result -> result.addReported(ofCustomRules(List.of(check(finding)))));
            }
        }
    }

    /// Memory and bandwidth are calculated on the design itself; the rules get the results in place of raw totals.
    private Holdings builtHoldings() {
        Holdings have = values.stated()
                .with(GUEST_BOOT, values.get(GUEST_BOOT))
                .with(DECISION, values.get(DECISION))
                .without(VM_MEMORY)
                .without(WRITES)
                .without(USABLE_CAPACITY);

        if (context.design.witness().equals(Optional.of(Witness.Kind.CLOUD)) && !values.isStated(WITNESS_APART)) {
            have = have.with(WITNESS_APART, true);
        }
        if (context.design.witness().isPresent()) {
            have = have.with(WITNESS, true);
        }
        // A drive count says that there are local drives; the design rules check whether they are enough.
        if (context.isPooled()
                && values.given().has(ScenarioField.CAPACITY_DRIVES)
                && have.localDrives() == Told.UNKNOWN) {
            have = have.with(ScenarioField.LOCAL_DRIVES, true);
        }
        return context.topology.storage() == StorageLayout.Kind.POOL ? have : have.without(RESILIENCY);
    }

    private Scenario scenario(Slice slice, List<RequirementResult> members) {
        Map<Need, Demand> demands = new EnumMap<>(Need.class);
        for (RequirementResult member : members) {
            Demand demand = member.requirement().demand();
            demands.merge(demand.need(), demand, Demand::stricter);
        }
        if (context.topology.storage() == StorageLayout.Kind.POOL) {
            demands.putIfAbsent(Need.NO_EXTERNAL_SAN, Demand.of(Need.NO_EXTERNAL_SAN, Told.YES));
        }
        VmGroup first = members.getFirst().requirement().group();
        Holdings have = holdings.with(SPARE_MEMORY_FOR_ONE_HOST, spareMemory(members));
        if (context.design.groups().stream().anyMatch(group -> group.kind() == Workload.Kind.GUEST_CLUSTER)) {
            have = have.with(GUEST_CLUSTERS, slice.kind() == Workload.Kind.GUEST_CLUSTER);
        }
        ReplicaTarget target = first.usesSecondSite() ? ReplicaTarget.SECONDARY_SITE : first.replicaTarget();
        Optional<GroupFigure.Total> writes = ReplicationLink.to(target, context.design, context.limits)
                .map(ReplicationLink::writes)
                .filter(GroupFigure.Total::complete);
        if (writes.isPresent()) {
            have = have.with(WRITES, Math.max(1, writes.get().amount()));
        }
        List<Workload> workloads = first.name().isEmpty()
                ? List.of()
                : List.of(new Workload(first.name(), slice.kind(), Map.of(), Answer.unknown(), Answer.unknown()));
        Scenario whole = context.design.scenario();
        return new Scenario("", demands, have, workloads, whole.off(), whole.actual());
    }

    /// Returns what the design rules found about the memory for a failed host.
    private Told spareMemory(List<RequirementResult> members) {
        if (context.topology.primaryHosts() == 1 && !context.topology.stretched()) {
            return Told.UNKNOWN;
        }
        return members.stream()
                .filter(member -> member.requirement().needsSpareHost())
                .flatMap(member -> member.designChecks().stream())
                .filter(check -> check.topic() == DesignTopic.MEMORY)
                .map(check -> check.is(CheckOutcome.OPEN) ? Told.UNKNOWN : Told.of(!check.is(CheckOutcome.FAILED)))
                .reduce(Told::and)
                .orElse(Told.UNKNOWN);
    }

    private static List<DesignReview.Selection> selections(Slice slice) {
        return slice.technologies().entrySet().stream()
                .map(entry -> new DesignReview.Selection(
                        entry.getKey(), entry.getValue(), slice.kind(), slice.applicationReplicated()))
                .toList();
    }

    private List<RemediableCheck> checks(DesignReview review, Requirement requirement) {
        List<RemediableCheck> checks = new ArrayList<>();
        boolean onPool =
                context.topology.storage() == StorageLayout.Kind.POOL && requirement.usesCluster(context.topology);
        if (onPool && !requirement.uses(Technology.STORAGE_SPACES_DIRECT)) {
            addOption(checks, review, Technology.STORAGE_SPACES_DIRECT, Need.NO_EXTERNAL_SAN);
        }
        boolean asksAboutPool = checks.stream().anyMatch(one -> one.is(CheckOutcome.OPEN));
        if (requirement.uses(Technology.STRETCHED_CLUSTER)) {
            addOption(checks, review, Technology.FAILOVER_CLUSTERING, requirement.need());
        }
        addOption(checks, review, requirement.technology(), requirement.need());
        if (asksAboutPool) {
            checks.removeIf(
                    one -> one.is(CheckOutcome.OPEN) && one.check().rule().equals(POOL_PREREQUISITE));
        }
        for (Finding finding : review.findings()) {
            if (blocks(finding, requirement)) {
                checks.add(check(finding));
            }
        }
        return ofCustomRules(checks);
    }

    private List<RemediableCheck> ofCustomRules(List<RemediableCheck> checks) {
        return checks.stream()
                .filter(check -> customRules.contains(check.check().rule()))
                .toList();
    }

    private void addOption(List<RemediableCheck> checks, DesignReview review, Technology technology, Need need) {
        Option option = review.option(technology);
        for (Prerequisite met : option.prerequisites(need, Told.YES)) {
            checks.add(new RemediableCheck(
                    Check.reported(
                            CheckOutcome.PASSED,
                            DesignTopic.PLATFORM,
                            met.piece(),
                            "Prerequisite in place: " + met.line().text() + ".",
                            met.line()),
                    List::of));
        }
        for (Prerequisite missing : option.prerequisites(need, Told.NO)) {
            checks.add(new RemediableCheck(
                    Check.reported(
                            CheckOutcome.FAILED,
                            DesignTopic.PLATFORM,
                            missing.piece(),
                            "Missing prerequisite: " + missing.line().text() + ".",
                            missing.line()),
                    () -> missing.piece() == Piece.WITNESS
                            ? witnesses.get()
                            : Remedies.supplying(missing.piece(), context)));
        }
        for (Prerequisite unknown : option.prerequisites(need, Told.UNKNOWN)) {
            // The design rules size memory wherever the VMs recover, and ask with figures.
            if (!MEMORY_PREREQUISITES.contains(unknown.line().rule())) {
                String question =
                        "Is this prerequisite in place: " + unknown.line().text() + "?";
                checks.add(new RemediableCheck(
                        Check.reported(
                                CheckOutcome.OPEN, DesignTopic.PLATFORM, unknown.piece(), question, unknown.line()),
                        List::of));
            }
        }
        for (Line line : option.blockedBy()) {
            if (line.need().orElse(need) == need) {
                checks.add(new RemediableCheck(
                        Check.reported(CheckOutcome.FAILED, DesignTopic.PLATFORM, Piece.OTHER, line.text(), line),
                        List::of));
            }
        }
        for (DesignReview.Correction correction : review.corrections()) {
            Line line = correction.line();
            if (line.technology() == technology) {
                checks.add(new RemediableCheck(
                        Check.reported(CheckOutcome.FAILED, DesignTopic.PLATFORM, Piece.SETTING, line.text(), line),
                        () -> List.of(change(correction))));
            }
        }
    }

    /// @throws io.faultline.source.ProblemException if the rule names a field or a value that does not exist
    private Change change(DesignReview.Correction correction) {
        Holdings changed = context.design
                .scenario()
                .withHoldings(Holdings.UNKNOWN)
                .with(correction.key(), correction.value())
                .have();
        ScenarioField<?> field = ScenarioField.findByKey(correction.key()).orElseThrow();
        String text = "Set " + field.label().toLowerCase(Locale.ROOT) + " to "
                + changed.display(field).orElse(correction.value());
        return Change.ofValues(Remedies.purchaseFor(field), text, field, changed);
    }

    private RemediableCheck check(Finding finding) {
        blocking.add(finding.rule());
        DesignTopic topic = switch (finding.about()) {
            case QUORUM -> DesignTopic.QUORUM;
            case PROCESSORS -> DesignTopic.CPU_COMPATIBILITY;
            case TIMES, CAPACITY, CONTRADICTION, FABRIC -> DesignTopic.OTHER;
        };
        return new RemediableCheck(
                finding.about() == Finding.About.CONTRADICTION
                        ? Check.reported(
                                CheckOutcome.OPEN, topic, Piece.OTHER, finding.text() + " Which is correct?", finding)
                        : Check.reported(CheckOutcome.FAILED, topic, Piece.OTHER, finding.text(), finding),
                () -> topic == DesignTopic.QUORUM ? witnesses.get() : List.of());
    }

    private boolean blocks(Finding finding, Requirement requirement) {
        return finding.weight() == Finding.Weight.BAD && concerns(finding, requirement, context);
    }

    /// Returns whether a finding is about a need that the design leaves uncovered for some workload.
    private boolean isAboutUncoveredNeed(Finding finding) {
        return context.requirements.isEmpty()
                || context.design.groups().stream()
                        .anyMatch(group -> group.demands().stream()
                                .anyMatch(demand -> finding.needs().contains(demand.need())
                                        && !group.technologies().containsKey(demand.need())));
    }

    /// Returns every finding on the design, after [#addTo].
    ///
    /// @param objects whether a design rule fails or asks; a shipped rule's problem stands only if its successor
    /// does
    public List<DesignFinding> findings(Predicate<String> objects) {
        return found.stream()
                .filter(finding -> !blocking.contains(finding.rule())
                        || customRules.contains(finding.rule())
                        || RuleHistory.successor(finding.rule()).filter(objects).isPresent())
                .map(finding -> {
                    boolean applies = finding.weight() == Finding.Weight.BAD
                            ? blocking.contains(finding.rule())
                            : context.any(requirement -> concerns(finding, requirement, context));
                    return applies || isAboutUncoveredNeed(finding)
                            ? new DesignFinding(finding, "")
                            : aboutUnusedTechnology(finding);
                })
                .toList();
    }

    /// Returns whether a finding is about a requirement: about its need, and not only about other technologies.
    private static boolean concerns(Finding finding, Requirement requirement, CheckContext context) {
        boolean onPool = context.isPooled() && requirement.usesCluster(context.topology);
        boolean aboutNeed = finding.needs().isEmpty()
                || finding.needs().contains(requirement.need())
                || (onPool && finding.needs().contains(Need.NO_EXTERNAL_SAN));
        boolean aboutTechnology = finding.technologies().isEmpty()
                || finding.technologies().contains(requirement.technology())
                || (context.isPooled() && finding.technologies().contains(Technology.STORAGE_SPACES_DIRECT))
                || (requirement.uses(Technology.STRETCHED_CLUSTER)
                        && finding.technologies().equals(List.of(Technology.FAILOVER_CLUSTERING)));
        return aboutNeed
                && aboutTechnology
                && (finding.about() != Finding.About.QUORUM || context.topology.clustered());
    }

    private static DesignFinding aboutUnusedTechnology(Finding finding) {
        String subject = finding.technologies().isEmpty()
                ? "a failover cluster"
                : Phrases.list(finding.technologies().stream()
                        .map(Technology::displayName)
                        .toList());
        return new DesignFinding(
                finding, "It concerns only " + subject + ", which the design does not use for this purpose.");
    }
}
