package io.faultline.planning.simulation.sweep;

import static io.faultline.advisor.ScenarioField.DECISION;
import static io.faultline.advisor.ScenarioField.GUEST_BOOT;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.VmSettings.ReplicaHealth;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.replication.ReplicationTraffic;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.failure.VmOutcome.Target;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.SimulatedMiss;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.simulation.FailureRun;
import io.faultline.planning.simulation.Interruption;
import io.faultline.planning.simulation.OutageCause;
import io.faultline.planning.simulation.SimulationCoverage;
import io.faultline.planning.simulation.sweep.Tier.UnsimulatedRecovery;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares what a finished failure did to each VM with the targets of its tier.
final class FailureEvaluator {

    static final String UNSUPPORTED = "The design's technology does not support its disks.";

    private static final Comparator<VmOutcome> WORST_FIRST = Comparator.comparing(
                    (VmOutcome vm) -> vm.recovery().isPresent())
            .thenComparing(vm -> vm.target() != Target.MISSED)
            .thenComparing(vm -> vm.recovery().orElse(Duration.ZERO), Comparator.reverseOrder())
            .thenComparing(VmOutcome::vm, String.CASE_INSENSITIVE_ORDER);

    private final AnalysisSubject subject;
    private final SingleFailure failure;
    private final FailureRun run;
    private final OutageCause causes;
    private final Set<String> notes = new LinkedHashSet<>();

    FailureEvaluator(AnalysisSubject subject, SingleFailure failure, FailureRun run) {
        this.subject = subject;
        this.failure = failure;
        this.run = run;
        causes = new OutageCause(run.state(), Optional.of(failure));
    }

    /// @param decision the time until operators act
    FailureResult evaluate(Duration decision, Optional<FailureImpact> impact) {
        List<VmOutcome> outcomes = run.interruptions().stream()
                .map(this::outcome)
                .sorted(WORST_FIRST)
                .toList();

        if (run.neededOperators()) {
            notes.add(
                    "Recovery needs an operator. The decision and the failover take " + Units.duration(decision) + ".");
        }
        if (failure.kind() == Kind.STORAGE && !outcomes.isEmpty()) {
            notes.add("No RPO or RTO target applies to a storage failure.");
        }
        if (subject.hasStandInStorage()) {
            notes.add("One array that never fails stands in for the redundant storage, which is not simulated.");
            InfrastructureDesign design = subject.assessed().design();
            if (design.isCurrent() && design.storage().kind() == StorageLayout.Kind.POOL) {
                SimulationCoverage.whyNoPool(design).ifPresent(notes::add);
            }
        }
        notes.addAll(subject.notes(failure.kind()));
        return new FailureResult(
                failure,
                outcomes,
                run.commands().stream()
                        .map(line -> new FailureResult.Command(line.at(), line.text()))
                        .toList(),
                String.join(" ", notes),
                assumed(),
                impact,
                run.losesQuorum());
    }

    private List<String> assumed() {
        InfrastructureDesign design = subject.assessed().design();
        DesignValues values = design.values();
        Set<String> assumed = new LinkedHashSet<>();
        if (subject.hasAssumedMemory(run.neededOperators())) {
            assumed.add("memory");
        }
        if (!values.isStated(GUEST_BOOT)) {
            assumed.add("boot time");
        }
        if (run.neededOperators() && !values.isStated(DECISION)) {
            assumed.add("decision time");
        }
        for (ReplicaTarget target : List.of(ReplicaTarget.SECONDARY_SITE, ReplicaTarget.AZURE_REGION)) {
            if (run.neededOperators() && design.replicatesTo(target)) {
                if (!values.isStated(
                        target == ReplicaTarget.AZURE_REGION ? ScenarioField.TO_AZURE : ScenarioField.BETWEEN_SITES)) {
                    assumed.add("link speed");
                }
                if (ReplicationTraffic.to(target, design)
                        .filter(ReplicationTraffic::peakKnown)
                        .isEmpty()) {
                    assumed.add("write rate");
                }
            }
        }
        return List.copyOf(assumed);
    }

    /// Returns why a recovery in time is no evidence. One from a replica also needs the verdict on the replication.
    private Optional<String> doubt(Interruption vm, Tier tier, Need need) {
        Optional<String> own = Optional.ofNullable(tier.doubts().get(need));
        if (own.isPresent()
                || run.state()
                        .replicas()
                        .from(vm.vm())
                        .filter(one -> one.failover() != null)
                        .isEmpty()) {
            return own;
        }
        VmGroup group = subject.assessed().design().group(subject.vm(vm.vm()).orElseThrow());
        Optional<Need> judged = Stream.of(need, Need.SITE_DISASTER)
                .filter(one -> group.technologies().get(one) == Technology.HYPER_V_REPLICA
                        || group.technologies().get(one) == Technology.AZURE_SITE_RECOVERY)
                .findFirst();
        return judged.isEmpty()
                ? Optional.of("No requirement covers the replication, so it was not assessed.")
                : judged.map(tier.doubts()::get);
    }

    /// Returns whether a VM's recovery relies on a technology that does not support it. Neither stand-in storage nor a
    /// replica without some of its disks shows that such a VM returns.
    static boolean isUnsupported(
            InfrastructureDesign design, DesignVm vm, Kind kind, FabricState end, Interruption measured) {
        boolean atSite = design.excludes(vm, Need.SITE_DISASTER);
        if (!atSite && !design.excludes(vm, Need.UNPLANNED_HOST_FAILURE)) {
            return false;
        }
        return (atSite && kind == Kind.SITE)
                || end.replicas()
                        .from(measured.vm())
                        .filter(replication -> replication.failover() != null)
                        .isPresent();
    }

    private VmOutcome outcome(Interruption vm) {
        if (subject.vm(vm.vm()).isEmpty()) {
            notes.add("The VMs of " + subject.environment().secondSite() + " have no targets in this assessment.");
        }
        Tier tier = subject.tier(vm.vm());
        Demand demand = tier.demand(failure.kind());
        InfrastructureDesign design = subject.assessed().design();
        if (subject.vm(vm.vm())
                .filter(own -> isUnsupported(design, own, failure.kind(), run.state(), vm))
                .isPresent()) {
            Target target = failure.kind() == Kind.SITE || demand.wanted() == Told.YES ? Target.MISSED : Target.NONE;
            return new VmOutcome(
                    vm.vm().title(),
                    tier.name(),
                    Optional.empty(),
                    Duration.ZERO,
                    "",
                    target,
                    UNSUPPORTED,
                    Duration.ZERO,
                    true,
                    Optional.of(new SimulatedMiss(vm.vm().title(), MissCause.UNSUPPORTED_DISKS, UNSUPPORTED)));
        }
        Duration dataLoss = replicationLoss(vm);
        if (failure.kind() == Kind.SITE && vm.recovery().isPresent()) {
            dataLoss = Collections.max(List.of(dataLoss, tier.siteDataLoss()));
        }
        Duration lost = dataLoss;
        SimulatedMiss miss = vm.recovery()
                .map(outage -> causes.ofRecovery(vm.vm(), demand, outage, lost, true))
                .orElseGet(() -> causes.ofOutage(vm.vm()));
        String reason = vm.recovery().isEmpty()
                ? miss.explanation()
                : missedTargets(demand, vm.recovery(), Optional.of(dataLoss));
        Target target = demand.wanted() != Told.YES ? Target.NONE : reason.isEmpty() ? Target.MET : Target.MISSED;
        boolean failed = !reason.isEmpty();
        // Stand-in storage restarts VMs that Storage Replica would not, so that success is no evidence either.
        Optional<UnsimulatedRecovery> other = tier.unsimulated(failure.kind())
                .filter(recovery -> recovery.technology() == Technology.BACKUP
                        ? vm.recovery().isEmpty()
                        : failed || recovery.technology() == Technology.STORAGE_REPLICA);
        if (other.isPresent()) {
            String missed = missedTargets(demand, other.get().rto(), other.get().rpo());
            String sentence = describe(other.get());
            notes.add(sentence);
            reason = (sentence + " " + missed).strip();
            target = missed.isEmpty() ? Target.NONE : Target.MISSED;
        }
        Optional<String> doubt = target == Target.MET ? doubt(vm, tier, demand.need()) : Optional.empty();
        if (doubt.isPresent()) {
            target = Target.UNCONFIRMED;
            notes.add("The VMs that returned in this run may not always do so in time. " + doubt.get());
        }
        if (vm.recovery().isEmpty()
                && subject.vm(vm.vm())
                        .filter(own -> own.settings().hasReplica(ReplicaHealth.BROKEN))
                        .isPresent()) {
            reason += " Its replication is suspended, critical or stale.";
        }
        return new VmOutcome(
                vm.vm().title(),
                tier.name(),
                vm.recovery(),
                dataLoss,
                vm.host(),
                failure.kind() == Kind.STORAGE ? Target.NONE : target,
                reason,
                vm.offline(),
                other.isEmpty(),
                Optional.of(miss).filter(_ -> failed));
    }

    /// Returns what a VM lost by failing over to its replica, and notes what that figure depends on.
    private Duration replicationLoss(Interruption vm) {
        Optional<Replication> failedOver = run.state().replicas().from(vm.vm()).filter(one -> one.failover() != null);
        if (failedOver.isEmpty()) {
            return vm.dataLoss();
        }
        Duration loss = vm.dataLoss();
        notes.add("Data loss depends on the moment of the failure in the replication cycle.");
        if (loss.compareTo(failedOver.get().settings().interval().multipliedBy(2)) > 0) {
            notes.add("Replication had fallen behind, so a later failure could lose more data.");
        }
        return loss;
    }

    private static String describe(UnsimulatedRecovery recovery) {
        String figures = Stream.concat(
                        recovery.rto().map(time -> "recovery in " + VerdictText.measured(time)).stream(),
                        recovery.rpo().map(time -> "data loss up to " + VerdictText.measured(time)).stream())
                .collect(Collectors.joining(", "));
        return recovery.means() + " is not simulated" + (figures.isEmpty() ? "." : " (calculated: " + figures + ").");
    }

    /// Returns a sentence, or nothing if no known figure exceeds its target.
    private static String missedTargets(Demand demand, Optional<Duration> recovery, Optional<Duration> dataLoss) {
        String missed = Stream.concat(exceeded("RTO", demand.rto(), recovery), exceeded("RPO", demand.rpo(), dataLoss))
                .collect(Collectors.joining(" and "));
        return missed.isEmpty() ? "" : "Misses " + missed + ".";
    }

    private static Stream<String> exceeded(String name, Answer<Duration> target, Optional<Duration> actual) {
        return target
                .optional()
                .filter(limit ->
                        actual.filter(time -> time.compareTo(limit) > 0).isPresent())
                .map(limit -> "the " + name + " of " + Units.duration(limit))
                .stream();
    }
}
