package io.faultline.advisor;

import io.faultline.advisor.format.ScenarioReader;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// What somebody needs, and what is there: all that the rules may judge. The name is for people and weighs nothing.
///
/// @param workloads what runs there, where its parts have needs of their own
/// @param exemptions every entry under `off:`, including expired ones, sorted by rule
/// @param actual the hosts and VMs of an inventory, if the figures come from one
/// @param assessmentDate the day on which expiry dates and the end of support are evaluated
/// @param target what is to become of the hosts, and the hardware that is already decided
/// @param outOfScope names or patterns of the inventory's VMs that designs leave out
public record Scenario(
        String name,
        Map<Need, Demand> demands,
        Holdings have,
        List<Workload> workloads,
        List<RuleExemption> exemptions,
        ActualEnvironment actual,
        OrganizationPolicy policy,
        Optional<LocalDate> assessmentDate,
        TargetHardware target,
        List<String> outOfScope,
        UnitPrices prices) {

    public Scenario {
        // Stored text and links rely on this: one with a drive size but no unit is from 0.7.0 or earlier, and binary.
        have = have.withStatedDriveUnit();
        workloads = List.copyOf(workloads);
        exemptions = exemptions.stream()
                .distinct()
                .sorted(Comparator.comparing(RuleExemption::rule))
                .toList();
        demands = whole(demands);
        outOfScope = List.copyOf(outOfScope);
    }

    public Scenario(
            String name,
            Map<Need, Demand> demands,
            Holdings have,
            List<Workload> workloads,
            List<String> off,
            ActualEnvironment actual) {
        this(
                name,
                demands,
                have,
                workloads,
                off.stream().map(RuleExemption::of).toList(),
                actual,
                OrganizationPolicy.NONE,
                Optional.empty(),
                TargetHardware.NONE,
                List.of(),
                UnitPrices.NONE);
    }

    public Scenario(String name, Map<Need, Demand> demands, Holdings have, List<Workload> workloads, List<String> off) {
        this(name, demands, have, workloads, off, ActualEnvironment.NONE);
    }

    public Scenario(String name, Map<Need, Demand> demands, Holdings have, List<String> off) {
        this(name, demands, have, List.of(), off);
    }

    static Map<Need, Demand> whole(Map<Need, Demand> demands) {
        EnumMap<Need, Demand> all = new EnumMap<>(Need.class);
        for (Need need : Need.values()) {
            all.put(need, demands.getOrDefault(need, Demand.of(need, Told.UNKNOWN)));
        }
        return Collections.unmodifiableMap(all);
    }

    /// From the text of a scenario file, or from what a form wrote in its place.
    public static Scenario of(String file, String text) {
        return ScenarioReader.read(file, text);
    }

    public Scenario withWorkloads(List<Workload> other) {
        return new Scenario(
                name, demands, have, other, exemptions, actual, policy, assessmentDate, target, outOfScope, prices);
    }

    /// With the strictest of what its workloads need, and the sum of what they write and use.
    public Scenario together() {
        return Workloads.together(this);
    }

    /// Returns the scenario with the totals of disks, vCPUs and average writes that follow from its groups.
    public Scenario withGroupTotals() {
        return Workloads.withResourceTotals(this);
    }

    /// Returns whether its totals leave VMs that belong to no group.
    public boolean hasOtherVms() {
        return Workloads.hasOtherVms(this);
    }

    /// Returns the sorted IDs of the rules that are disabled on the assessment date.
    public List<String> off() {
        return exemptions.stream()
                .filter(exemption -> exemption.cluster().isEmpty() && exemption.isInForce(assessmentDate))
                .map(RuleExemption::rule)
                .distinct()
                .toList();
    }

    /// Returns the scenario for one cluster: the exceptions for that cluster apply, and those for others are left out.
    ///
    /// @param cluster empty without an inventory
    public Scenario forCluster(String cluster) {
        return withExemptions(exemptions.stream()
                .filter(entry -> entry.concerns(cluster))
                .map(entry -> new RuleExemption(entry.rule(), entry.reason(), entry.expires()))
                .toList());
    }

    /// Returns the policy that designs are sized for, which lacks the spare hosts and situations that are waived.
    public OrganizationPolicy enforcedPolicy() {
        return exemptions.isEmpty() ? policy : policy.withoutLimitsOf(off());
    }

    /// Adds exceptions, which replace those for the same rule and cluster.
    public Scenario withAddedExemptions(List<RuleExemption> added) {
        Stream<RuleExemption> kept =
                exemptions.stream().filter(old -> added.stream().noneMatch(old::hasSameScope));
        return withExemptions(Stream.concat(kept, added.stream()).toList());
    }

    /// Disables exactly these rules. A rule that stays disabled keeps its reason and expiry date, and expired
    /// exemptions of other rules stay listed.
    public Scenario withOff(List<String> ids) {
        List<String> disabled = off();
        return withExemptions(Stream.concat(
                        exemptions.stream()
                                .filter(entry -> !entry.cluster().isEmpty()
                                        || entry.isInForce(assessmentDate) == ids.contains(entry.rule())),
                        ids.stream().filter(id -> !disabled.contains(id)).map(RuleExemption::of))
                .toList());
    }

    public Scenario withExemptions(List<RuleExemption> other) {
        return new Scenario(
                name, demands, have, workloads, other, actual, policy, assessmentDate, target, outOfScope, prices);
    }

    public Scenario withName(String other) {
        return new Scenario(
                other,
                demands,
                have,
                workloads,
                exemptions,
                actual,
                policy,
                assessmentDate,
                target,
                outOfScope,
                prices);
    }

    public Scenario withPolicy(OrganizationPolicy other) {
        return new Scenario(
                name, demands, have, workloads, exemptions, actual, other, assessmentDate, target, outOfScope, prices);
    }

    public Scenario withAssessmentDate(LocalDate date) {
        return withAssessmentDate(Optional.of(date));
    }

    public Scenario withAssessmentDate(Optional<LocalDate> date) {
        return new Scenario(
                name, demands, have, workloads, exemptions, actual, policy, date, target, outOfScope, prices);
    }

    /// Sets the assessment date unless the scenario states one.
    public Scenario withDefaultDate(LocalDate today) {
        return withAssessmentDate(assessmentDate.orElse(today));
    }

    public Scenario withDemands(Map<Need, Demand> other) {
        return new Scenario(
                name, other, have, workloads, exemptions, actual, policy, assessmentDate, target, outOfScope, prices);
    }

    /// With another answer to one question, both as a scenario file writes them: `hosts`, `3`.
    ///
    /// @throws io.faultline.source.ProblemException if no file may say so
    public Scenario with(String key, String answer) {
        ScenarioField<?> field = ScenarioField.findByKey(key)
                .orElseThrow(
                        () -> ProblemException.of(Problem.unknown("the scenario", 0, "The key", key, Holdings.KEYS)));
        return withHoldings(
                Yaml.read("the scenario", key + ": " + answer, root -> have.withParsed(field, root.optional(key))));
    }

    public Scenario withHoldings(Holdings other) {
        return new Scenario(
                name,
                demands,
                other,
                workloads,
                exemptions,
                actual,
                policy,
                assessmentDate,
                target,
                outOfScope,
                prices);
    }

    /// Returns the scenario with the values of a required change. For the hosts of an inventory, a memory size is the
    /// least that each is to have: larger hosts stay as they are, and the scenario states the new mean.
    public Scenario withChanges(Holdings values) {
        Holdings changed = have.overriddenBy(values);
        ActualEnvironment upgraded = actual;
        for (boolean primary : List.of(true, false)) {
            ScenarioField<Long> memory = primary ? ScenarioField.HOST_MEMORY : ScenarioField.SECOND_SITE_HOST_MEMORY;
            if (values.has(memory) && actual.hasHostsAt(primary)) {
                upgraded =
                        upgraded.withMemoryOfAtLeast(primary, values.get(memory).orElse(0L));
                changed = changed.with(memory, upgraded.meanMemory(primary));
            }
        }
        return new Scenario(
                name,
                demands,
                changed,
                workloads,
                exemptions,
                upgraded,
                policy,
                assessmentDate,
                target,
                outOfScope,
                prices);
    }

    public Scenario withTarget(TargetHardware other) {
        return new Scenario(
                name, demands, have, workloads, exemptions, actual, policy, assessmentDate, other, outOfScope, prices);
    }

    public Scenario withOutOfScope(List<String> other) {
        return new Scenario(
                name, demands, have, workloads, exemptions, actual, policy, assessmentDate, target, other, prices);
    }

    public Scenario withPrices(UnitPrices other) {
        return new Scenario(
                name, demands, have, workloads, exemptions, actual, policy, assessmentDate, target, outOfScope, other);
    }

    public Scenario withActual(ActualEnvironment other) {
        return new Scenario(
                name, demands, have, workloads, exemptions, other, policy, assessmentDate, target, outOfScope, prices);
    }

    /// Returns what was accepted with reservations, such as a processor model that is not recognized.
    public List<String> warnings() {
        List<String> disabled = off();
        Stream<String> expired = exemptions.stream()
                .filter(exemption -> exemption.cluster().isEmpty() && !disabled.contains(exemption.rule()))
                .map(exemption -> "The exception for " + exemption.rule() + " expired on "
                        + exemption.expires().orElseThrow() + ", so the rule applies again.");
        return Stream.of(
                        processorWarnings(),
                        expired,
                        target.warning(have, actual).stream(),
                        LinkSizing.peakContradiction(have).stream())
                .flatMap(warnings -> warnings)
                .distinct()
                .toList();
    }

    /// Returns those of the [#warnings] that are about processor names.
    public Stream<String> processorWarnings() {
        Stream<String> unread = Stream.concat(
                        have.get(ScenarioField.PROCESSORS).orElse(List.of()).stream(),
                        Stream.of(have, target.values())
                                .flatMap(values -> values.get(ScenarioField.NEW_HOSTS).stream()))
                .flatMap(processor -> processor.warning().stream());
        return Stream.concat(
                unread,
                target
                        .values()
                        .get(ScenarioField.NEW_HOSTS)
                        .or(() -> have.get(ScenarioField.NEW_HOSTS))
                        .flatMap(name -> name.contradiction(target.values()))
                        .stream());
    }

    /// Returns whether a design keeps one of the largest hosts free of VMs. The current state runs them where they are.
    public boolean keepsHostFree() {
        return actual.keepsHostFree()
                || (have.told(ScenarioField.STANDBY_HOST) == Told.YES
                        && !actual.layout().current());
    }

    public Demand demand(Need need) {
        return Objects.requireNonNull(demands.get(need));
    }

    /// The needs that were asked for, in the order of the founding table.
    public List<Need> wanted() {
        List<Need> wanted = new ArrayList<>(demands.size());
        for (Demand demand : demands.values()) {
            if (demand.wanted() == Told.YES) {
                wanted.add(demand.need());
            }
        }
        return wanted;
    }

    /// Nodes that one cluster takes (`02_heartbeat_failover/limits`): fewer where it is to have a pool of local drives
    /// (`04_s2d/servers`).
    public int mostNodes(ProductLimits limits) {
        boolean pool = demand(Need.NO_EXTERNAL_SAN).wanted() == Told.YES;
        return limits.get(pool ? ProductLimit.S2D_MAXIMUM_NODES : ProductLimit.CLUSTER_NODES);
    }
}
