package io.faultline.ui.fabric.text;

import io.faultline.eventlog.Level;
import io.faultline.fabric.event.RecoveryEvent;
import io.faultline.fabric.event.RecoveryEvent.*;
import io.faultline.fabric.replica.RecoveryKind;
import io.faultline.fabric.replica.RecoveryPart;
import io.faultline.fabric.replica.RecoveryState;
import io.faultline.fabric.replica.RecoveryStep;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.time.Duration;

/// What happened to recovery plans, in words.
public final class RecoveryWords {
    private RecoveryWords() {}

    static String of(RecoveryEvent event) {
        return switch (event) {
            case RecoveryPlanSet e -> "The recovery plan " + e.recoveryPlan() + " has " + groups(e);
            case RecoveryPlanRemoved e -> "The recovery plan " + e.recoveryPlan() + " was removed";
            case RecoveryStarted e -> "The recovery plan " + e.recoveryPlan() + " started " + kind(e.kind());
            case RecoveryWaits e ->
                "The recovery plan " + e.recoveryPlan() + " is waiting for you: "
                        + RecoveryStep.forDisplay(e.waitsFor());
            case RecoveryStepEnded e ->
                e.recoveryPlan() + ": " + RecoveryStep.forDisplay(e.recoveryStep())
                        + (e.goesOnWithout() ? " failed; the plan continues" : " completed");
            case RecoveryEnded e -> ended(e);
            case RecoveryEvent.VaultContextSet e -> "The vault context was set to " + e.recoveryVault();
            case RecoveryEvent.VaultResourceCreated e -> "The " + e.vaultResource() + " was created";
            case RecoveryEvent.VaultJobCompleted e ->
                "The Site Recovery job " + e.vaultJobType() + " for " + e.vaultJobTarget() + " completed";
        };
    }

    private static String groups(RecoveryPlanSet event) {
        int count = event.recoveryPlan().groups().size();
        return Plural.of(count, "group") + " and "
                + Amounts.vms((int) event.recoveryPlan().vms().count());
    }

    private static String kind(RecoveryKind kind) {
        return switch (kind) {
            case TEST -> "a test failover";
            case PLANNED -> "a planned failover";
            case UNPLANNED -> "an unplanned failover";
        };
    }

    private static String ended(RecoveryEnded event) {
        long millis = event.parts().stream().mapToLong(RecoveryPart::millis).sum();
        return "The recovery plan " + event.recoveryPlan()
                + switch (event.state()) {
                    case CANCELLED -> " was stopped";
                    case PARTIALLY_SUCCEEDED -> " completed with errors";
                    default -> " completed";
                }
                + " after " + Units.elapsed(Duration.ofMillis(millis));
    }

    static Level level(RecoveryEvent event) {
        return switch (event) {
            case RecoveryWaits e -> Level.WARNING;
            case RecoveryEnded e when e.state() != RecoveryState.SUCCEEDED -> Level.WARNING;
            default -> Level.INFORMATION;
        };
    }
}
