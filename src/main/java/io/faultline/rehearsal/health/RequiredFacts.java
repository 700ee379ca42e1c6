package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.REPLICATION;
import static io.faultline.lab.health.HealthFact.VM_CLUSTERED;
import static io.faultline.lab.health.HealthFact.VM_DATA;
import static io.faultline.lab.health.HealthFact.VM_ONLINE;

import io.faultline.grading.HealthResult;
import io.faultline.lab.Variant;
import io.faultline.lab.health.HealthFact;
import io.faultline.lab.health.HealthPolicy;
import io.faultline.rehearsal.health.HealthComparison.Loss;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Judges the health facts that tasks require.
///
/// @param labFaults what the lab has broken in an unfinished attempt; a fact that fails because of it costs nothing
record RequiredFacts(List<HealthReading> all, Variant variant, List<Loss> labFaults) {

    /// Returns why a required fact does not hold, and removes from `charged` what the task's points already pay for.
    Optional<HealthResult.UnmetTask> findUnmet(HealthPolicy.RequiredFact required, List<Loss> charged) {
        List<String> names = required.objects().stream().map(variant::text).toList();
        List<HealthReading> readings = readings(required);
        List<HealthReading> failed = failed(readings);
        List<Loss> causes = charged.stream()
                .filter(loss -> loss.reading().fact() != VM_DATA
                        && failed.stream()
                                .anyMatch(reading ->
                                        reading.equals(loss.reading()) || reading.isExplainedBy(loss.reading())))
                .toList();
        charged.removeAll(causes);
        List<String> missing = names.stream()
                .filter(name ->
                        readings.stream().noneMatch(reading -> reading.name().equals(name)))
                .toList();
        String reason = !failed.isEmpty()
                ? HealthText.describe(Stream.concat(
                        failed.stream().filter(reading -> failed.stream().noneMatch(reading::isExplainedBy)),
                        causes.stream().map(Loss::reading)))
                : !missing.isEmpty()
                        ? "The health check could not test " + String.join(", ", missing) + "."
                        : readings.isEmpty() ? "The health check found nothing to test." : "";
        return reason.isEmpty() ? Optional.empty() : Optional.of(new HealthResult.UnmetTask(required.check(), reason));
    }

    /// Returns the first reading that fails a requirement and that no other such reading explains.
    Optional<HealthReading> findRootFailure(HealthPolicy.RequiredFact required) {
        List<HealthReading> failed = failed(readings(required));
        return failed.stream()
                .filter(reading -> failed.stream().noneMatch(reading::isExplainedBy))
                .findFirst();
    }

    private List<HealthReading> readings(HealthPolicy.RequiredFact required) {
        List<String> names = required.objects().stream().map(variant::text).toList();
        Predicate<HealthReading> isNamed = reading -> names.isEmpty() || names.contains(reading.name());
        // A VM that is off, not clustered or not replicated has no result for the test, and fails it.
        Set<HealthFact> facts = switch (required.fact()) {
            case VM_FAILOVER, VM_LIVE_MIGRATION -> Set.of(required.fact(), VM_ONLINE, VM_CLUSTERED);
            case REPLICA_START, REPLICATION_HEALTH -> Set.of(required.fact(), REPLICATION);
            default -> Set.of(required.fact());
        };
        return all.stream()
                .filter(isNamed)
                .filter(reading -> facts.contains(reading.fact()))
                .toList();
    }

    private List<HealthReading> failed(List<HealthReading> readings) {
        return readings.stream()
                .filter(HealthReading::isUnhealthy)
                .filter(reading -> labFaults.stream().noneMatch(fault -> reading.isExplainedBy(fault.reading())))
                .toList();
    }
}
