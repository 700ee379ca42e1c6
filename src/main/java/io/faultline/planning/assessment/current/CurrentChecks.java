package io.faultline.planning.assessment.current;

import static io.faultline.advisor.ScenarioField.COPIED_DISKS;

import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.ActualEnvironment.FailoverRestriction;
import io.faultline.advisor.Need;
import io.faultline.advisor.Told;
import io.faultline.advisor.VmSettings.ReplicaHealth;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.CurrentStateFact.GuestSupport;
import io.faultline.advisor.facts.CurrentStateFact.HostFailover;
import io.faultline.advisor.facts.CurrentStateFact.ReplicaCoverage;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.advisor.facts.PoolCapacity;
import io.faultline.advisor.facts.ProcessorMix;
import io.faultline.advisor.facts.QuorumVotes;
import io.faultline.advisor.facts.ReplicaStatus;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.facts.VmRestriction;
import io.faultline.planning.assessment.check.DesignRuleRunner;
import io.faultline.planning.assessment.figures.DesignFigures;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.environment.migration.VmReadiness;
import io.faultline.planning.result.current.EnvironmentFinding;
import io.faultline.planning.result.current.EnvironmentFinding.Severity;
import io.faultline.planning.result.verdict.Phrases;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the design rules report about the current design with one host down, whichever failures it must survive.
final class CurrentChecks {

    private final EnvironmentFacts facts;

    /// The facts whose results are findings, in their order, each with the VMs that a problem with it concerns.
    private final Map<DesignFact, List<String>> subjects = new LinkedHashMap<>();

    private final List<RuleResult> results;

    CurrentChecks(EnvironmentFacts facts, DesignRuleRunner rules) {
        this.facts = facts;
        List<DesignFact> design = DesignFigures.of(facts.context).facts();
        boolean failsOver = facts.failover() != Told.NO;
        subjects.put(facts.memoryAllUp, facts.unstarted());
        if (failsOver) {
            subjects.put(facts.memoryOneDown, List.of());
            design.forEach(this::addClusterFact);
        }
        addFailoverAndReplicas();
        subjects.put(facts.cpu(failsOver), List.of());
        design.stream()
                .filter(fact -> fact instanceof ProcessorMix && facts.hosts.size() != 1)
                .forEach(fact -> subjects.put(fact, facts.withoutCompatibilityMode()));
        addStorage(design);
        facts.imported.flatMap(MigrationPlan::of).ifPresent(this::addGuests);
        Stream<DesignFact> others = design.stream()
                .filter(fact -> !(fact instanceof MemoryCapacity
                        || fact instanceof CpuCapacity
                        || fact instanceof ReplicaStatus));
        results = rules.check(
                Stream.concat(others, subjects.keySet().stream()).distinct().toList(),
                facts.design.scenario().off());
    }

    /// A pool with stated drives is judged as in a design. Of other volumes, only the provisioned share is known.
    private void addStorage(List<DesignFact> design) {
        Optional<DesignFact> pool = design.stream()
                .filter(fact -> fact instanceof PoolCapacity capacity && capacity.drivesStated())
                .findFirst();
        pool.or(facts::volumeSpace).ifPresent(fact -> subjects.put(fact, List.of()));
    }

    private void addClusterFact(DesignFact fact) {
        if (fact instanceof VmRestriction restricted) {
            List<ActualVm> vms =
                    facts.design.scenario().actual().vmsWith(FailoverRestriction.valueOf(restricted.restriction()));
            subjects.put(fact, vms.stream().map(ActualVm::name).toList());
        } else if (fact instanceof QuorumVotes) {
            subjects.put(fact, List.of());
        }
    }

    /// Only the collector reports that no VM has a replica, and a stretch cluster needs none.
    private void addFailoverAndReplicas() {
        List<String> broken = facts.withBrokenReplica();
        List<String> without = facts.withoutReplica();
        List<String> unconfirmed = facts.names(vm -> !vm.simulated().settings().hasReplica(ReplicaHealth.NORMAL));
        int replicated = facts.vms.size() - without.size();
        subjects.put(facts.hostFailover(), List.of());
        if (!broken.isEmpty()) {
            subjects.put(new ReplicaStatus(0, broken.size(), 0, Phrases.shortList(broken)), broken);
        }
        subjects.put(
                new ReplicaCoverage(
                        replicated,
                        without.size(),
                        unconfirmed.size() - without.size(),
                        facts.isReplicationReported() && facts.have.stretched() != Told.YES,
                        facts.have.told(COPIED_DISKS),
                        facts.have.secondSite(),
                        facts.design.scenario().together().wanted().contains(Need.SITE_DISASTER)),
                replicated == 0 ? List.of() : without.isEmpty() ? unconfirmed : without);
    }

    private void addGuests(MigrationPlan plan) {
        Set<String> running = Set.copyOf(facts.names(_ -> true));
        List<String> all = plan.vms().stream()
                .filter(vm -> vm.support() == VmReadiness.Support.NOT_SUPPORTED)
                .map(VmReadiness::name)
                .toList();
        int off = (int) all.stream().filter(name -> !running.contains(name)).count();
        subjects.put(new GuestSupport(all.size(), off, plan.windows().toString()), all);
    }

    /// Returns the results that read a fact of a type.
    Stream<RuleResult> about(Class<? extends DesignFact> type) {
        return results.stream()
                .filter(result -> subjectOf(result).filter(type::isInstance).isPresent());
    }

    /// Returns whether a rule, or the custom rule that replaces it, has an outcome that holds without a condition.
    boolean reports(String rule, CheckOutcome outcome) {
        return results.stream()
                .anyMatch(result -> result.rule().equals(rule)
                        && result.outcome() == outcome
                        && result.condition().isEmpty()
                        && subjectOf(result).isPresent());
    }

    /// Returns the failed checks of each subject, or without any, its other results that have a short text.
    ///
    /// @param offline the VMs that a simulated host failure leaves offline, with the reason
    Stream<EnvironmentFinding> findings(Map<String, String> offline) {
        return subjects.keySet().stream().flatMap(subject -> {
            List<RuleResult> own = results.stream()
                    .filter(result -> subjectOf(result).equals(Optional.of(subject)) && !isRepeated(result))
                    .toList();
            boolean failed = own.stream().anyMatch(result -> result.outcome() == CheckOutcome.FAILED);
            return own.stream()
                    .filter(result -> failed ? result.outcome() == CheckOutcome.FAILED : isNotable(result))
                    .map(result -> finding(result, subject, offline));
        });
    }

    private static boolean isNotable(RuleResult result) {
        return result.outcome() != CheckOutcome.NOT_CHECKED
                && !result.shortText().isEmpty();
    }

    /// A rule that judges memory with one host down adds nothing about all hosts up.
    private boolean isRepeated(RuleResult result) {
        return result.firing().facts().contains(facts.memoryAllUp)
                && results.stream()
                        .anyMatch(other -> other.rule().equals(result.rule())
                                && other.firing().facts().contains(facts.memoryOneDown));
    }

    private Optional<DesignFact> subjectOf(RuleResult result) {
        return subjects.keySet().stream()
                .filter(result.firing().facts()::contains)
                .findFirst();
    }

    private EnvironmentFinding finding(RuleResult result, DesignFact subject, Map<String, String> offline) {
        Severity severity = switch (result.outcome()) {
            case FAILED -> Severity.PROBLEM;
            case OPEN, WARNING, NOT_CHECKED -> Severity.CAUTION;
            case PASSED -> Severity.GOOD;
        };
        boolean outage = subject.equals(facts.memoryOneDown)
                || subject instanceof QuorumVotes
                || subject instanceof HostFailover;
        Map<String, String> vms = Objects.requireNonNull(subjects.get(subject)).stream()
                .filter(_ -> severity != Severity.GOOD)
                .collect(Collectors.toMap(name -> name, _ -> ""));
        return new EnvironmentFinding(
                severity,
                result.shortText().isEmpty() ? result.firing().topic().title() + " check failed" : result.shortText(),
                result.text(),
                outage && severity == Severity.PROBLEM ? offline : vms);
    }
}
