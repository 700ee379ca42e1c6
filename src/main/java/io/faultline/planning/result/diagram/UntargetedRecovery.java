package io.faultline.planning.result.diagram;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.PlanningValues;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureImpact.Location;
import io.faultline.planning.result.failure.FailureImpact.StoppedVm;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.verdict.RecoveryEstimate.Phase;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictText;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Calculates the worst case of a failure without a requirement, because its simulation starts all VMs at once and
/// strikes at one moment. A failover to another site has the same figures whichever failure causes it.
@NullMarked
public record UntargetedRecovery(DesignResult result, FailureImpact impact) {
    /// Returns the worse of the simulated and the calculated data loss; empty if no VM returns, or it is not known.
    public Optional<RecoveryFigure> rpo() {
        return worst(impact.dataLoss(), dataLoss());
    }

    /// Returns the same for the downtime.
    public Optional<RecoveryFigure> rto() {
        return worst(impact.downtime(), downtime());
    }

    private static Optional<RecoveryFigure> worst(Optional<Duration> simulated, Optional<Duration> calculated) {
        return simulated
                .map(time -> Collections.max(List.of(time, calculated.orElse(time))))
                .map(time -> new RecoveryFigure(VerdictText.roundUp(time), Optional.empty(), true));
    }

    /// Returns the most that the replicas can lose; empty if no VM changes its site.
    private Optional<Duration> dataLoss() {
        return siteFailovers()
                .flatMap(verdict -> verdict.rpo().stream())
                .map(RecoveryFigure::value)
                .max(Comparator.naturalOrder());
    }

    /// Returns the longest downtime with its boot batches; empty if no VM starts in the simulation.
    private Optional<Duration> downtime() {
        return impact.stopped().stream()
                .filter(vm -> !vm.host().isEmpty())
                .collect(Collectors.groupingBy(StoppedVm::host))
                .values()
                .stream()
                .flatMap(this::downtime)
                .max(Comparator.naturalOrder());
    }

    private Stream<Duration> downtime(List<StoppedVm> ofHost) {
        Duration queue = startQueue(ofHost);
        List<Duration> calculated = siteFailovers()
                .filter(verdict -> ofHost.stream()
                        .anyMatch(vm -> changesSite(vm) && vm.workload().equals(verdict.workload())))
                .flatMap(verdict -> verdict.rto().map(rto -> withQueue(verdict, rto.value(), queue)).stream())
                .toList();
        return calculated.isEmpty()
                ? ofHost.stream().flatMap(vm -> vm.downtime().stream()).map(queue::plus)
                : calculated.stream();
    }

    /// If only some VMs fail over, a host starts fewer batches than after the loss of the site.
    private static Duration withQueue(RequirementVerdict site, Duration rto, Duration queue) {
        Duration longest = site.expected().orElseThrow().length(Phase.VM_START_QUEUE);
        return rto.minus(longest).plus(Collections.min(List.of(longest, queue)));
    }

    private Duration startQueue(List<StoppedVm> ofHost) {
        InfrastructureDesign design = result.design();
        Location location = ofHost.getFirst().location();
        boolean counted = design.isVmCountKnown()
                && design.values()
                        .isStated(
                                location == Location.PRIMARY_SITE
                                        ? ScenarioField.HOSTS
                                        : ScenarioField.SECOND_SITE_HOSTS);
        return counted && location != Location.AZURE
                ? design.get(ScenarioField.GUEST_BOOT)
                        .multipliedBy(new PlanningValues(design, design.limits()).startBatches(ofHost.size()) - 1L)
                : Duration.ZERO;
    }

    /// A stretch cluster that loses its link restarts the VMs of one site at the other.
    private boolean changesSite(StoppedVm vm) {
        return vm.location() == Location.SECOND_SITE
                || vm.location() == Location.AZURE
                || (vm.returns() && impact.failure().kind() == SingleFailure.Kind.WAN_LINK);
    }

    private Stream<RequirementVerdict> siteFailovers() {
        boolean changesSite = impact.stopped().stream().anyMatch(this::changesSite);
        return result.requirements().stream()
                .filter(verdict -> changesSite && verdict.need() == Need.SITE_DISASTER)
                .filter(verdict -> verdict.technology()
                        .filter(technology -> technology != Technology.BACKUP)
                        .isPresent());
    }
}
