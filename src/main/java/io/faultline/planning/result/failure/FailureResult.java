package io.faultline.planning.result.failure;

import io.faultline.advisor.Need;
import io.faultline.kernel.SimTime;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.SimulatedResult;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// One simulated failure.
///
/// @param interrupted the VMs that stopped responding, those that do not return first
/// @param commands    the fault and what an operator then has to run, which replay it in a sandbox
/// @param note        what is not simulated or assumed about this failure; may be empty
/// @param assumed     the assumed values on which the recoveries rest, such as `boot time`
/// @param impact      the same run as a card shows it; empty if no card offers this failure
/// @param losesQuorum whether remaining nodes stop until an operator forces quorum
public record FailureResult(
        SingleFailure failure,
        List<VmOutcome> interrupted,
        List<Command> commands,
        String note,
        List<String> assumed,
        Optional<FailureImpact> impact,
        boolean losesQuorum) {

    public FailureResult(SingleFailure failure, List<VmOutcome> interrupted, List<Command> commands, String note) {
        this(failure, interrupted, commands, note, List.of(), Optional.empty(), false);
    }

    /// Returns whether a VM returned in time although the rules do not call its requirement met.
    public boolean isUnconfirmed() {
        return interrupted.stream().anyMatch(vm -> vm.target() == VmOutcome.Target.UNCONFIRMED);
    }

    public record Command(SimTime at, String text) {}

    /// Returns whether an operator has to act. The first command is the fault itself.
    public boolean needsOperator() {
        return commands.size() > 1;
    }

    public long notReturning() {
        return interrupted.stream().filter(vm -> vm.recovery().isEmpty()).count();
    }

    public long missedTargets() {
        return interrupted.stream()
                .filter(vm -> vm.target() == VmOutcome.Target.MISSED)
                .count();
    }

    /// Returns when the last of the VMs that return responds again.
    public Optional<Duration> longestRecovery() {
        return interrupted.stream().flatMap(vm -> vm.recovery().stream()).max(Comparator.naturalOrder());
    }

    /// Returns how many VMs rely on a recovery that is not simulated. [#notReturning()] can include them.
    public long notSimulated() {
        return interrupted.stream().filter(vm -> !vm.simulated()).count();
    }

    /// Returns the result as one sentence.
    public String summary() {
        return FailureSummary.sentence(this);
    }

    /// Returns the worst outcome of the VMs that count for a verdict; empty if the sweep simulated none of them.
    public static Optional<SimulatedResult> worstFor(RequirementVerdict verdict, List<FailureResult> sweep) {
        List<VmOutcome> vms = sweep.stream()
                .filter(result -> switch (result.failure.kind()) {
                    case HOST -> verdict.need() == Need.UNPLANNED_HOST_FAILURE;
                    case SITE -> verdict.need() == Need.SITE_DISASTER;
                    case STORAGE, WITNESS, WAN_LINK -> false;
                })
                .flatMap(result -> result.interrupted.stream())
                .filter(vm -> vm.simulated() && vm.tier().equals(verdict.workload()))
                .filter(vm -> !verdict.coverage().excludes(vm.vm()))
                .toList();
        List<VmOutcome> recovered = vms.stream().filter(VmOutcome::isRecovered).toList();
        return Optional.of(new SimulatedResult(
                        vms.size(),
                        (int) vms.stream()
                                .filter(vm -> vm.target() == VmOutcome.Target.MISSED)
                                .count(),
                        recovered.stream().flatMap(vm -> vm.recovery().stream()).max(Comparator.naturalOrder()),
                        recovered.stream().map(VmOutcome::dataLoss).max(Comparator.naturalOrder()),
                        "",
                        vms.stream()
                                .filter(vm -> vm.target() == VmOutcome.Target.MISSED)
                                .flatMap(vm -> vm.miss().stream())
                                .findFirst()))
                .filter(_ -> !vms.isEmpty());
    }
}
