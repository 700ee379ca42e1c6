package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.advisor.facts.DowntimeEstimate;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.whatif.recovery.FailureRto.Improvement;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;

/// Divides the downtime of a failure into phases, and judges it again with each phase shortened.
///
/// @param judge judges the same failure for other values
record DowntimeAssessment(RecoveryCase entered, JudgedFailure failure, Function<RecoveryCase, JudgedFailure> judge) {

    private static final String FAIL_OVER_ALL =
            "Get-VMReplication -ReplicationMode Replica -ComputerName 'HV02' | ForEach-Object "
                    + "{ Start-VMFailover -VMName $_.VMName -ComputerName $_.ComputerName -Confirm:$false; Start-VM -Name $_.VMName -ComputerName $_.ComputerName }";

    FailureRto rto(Optional<Duration> target) {
        RecoveryEstimate estimate = failure.estimate();
        return new FailureRto(
                estimate.rto(),
                estimate.phases(),
                target,
                failure.downtimeVerdict(),
                estimate.phases().stream()
                        .flatMap(part -> improve(part).stream())
                        .sorted(Comparator.comparing(Improvement::rto))
                        .toList());
    }

    private Optional<Improvement> improve(RecoveryEstimate.Part part) {
        return switch (part.phase()) {
            case RESILIENCY_WAIT ->
                Optional.of(after(
                        part,
                        entered.with(ScenarioField.RESILIENCY_PERIOD, Duration.ZERO),
                        "Set ResiliencyDefaultPeriod to 0",
                        "A short network outage then restarts the VMs too.",
                        "(Get-Cluster -Name 'CLU1').ResiliencyDefaultPeriod = 0"));
            case FAILOVER_DECISION ->
                shorter(part, ProductLimit.FASTEST_FAILOVER_DECISION)
                        .map(time -> after(
                                part,
                                entered.with(ScenarioField.DECISION, time),
                                "Decide within " + Times.words(time),
                                "That needs monitoring and an operator on duty; Replica never fails over by itself.",
                                ""));
            case REPLICA_FAILOVER ->
                shorter(part, ProductLimit.REPLICA_FAILOVER)
                        .map(time -> after(
                                part,
                                entered.with(ScenarioField.FAILOVER_TIME, time),
                                "Fail over with a script in " + Times.words(time),
                                "",
                                FAIL_OVER_ALL));
            case VM_START_QUEUE -> {
                int vms = failure.fact(DowntimeEstimate.class).vmsPerHost();
                yield Optional.of(after(
                        part,
                        entered.with(ScenarioField.CONCURRENT_VM_STARTS, vms),
                        "Boot all " + vms + " VMs of a host at once",
                        "Verify in a test failover that the storage allows it, or add hosts.",
                        ""));
            }
            default -> Optional.empty();
        };
    }

    private Optional<Duration> shorter(RecoveryEstimate.Part part, ProductLimit<Duration> limit) {
        return Optional.of(failure.context().limit(limit)).filter(time -> time.compareTo(part.length()) < 0);
    }

    private Improvement after(
            RecoveryEstimate.Part part, RecoveryCase changed, String action, String drawback, String powerShell) {
        JudgedFailure judged = judge.apply(changed);
        return new Improvement(
                part.phase(), action, drawback, powerShell, judged.estimate().rto(), judged.downtimeVerdict());
    }
}
