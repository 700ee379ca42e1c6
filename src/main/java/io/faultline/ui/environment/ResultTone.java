package io.faultline.ui.environment;

import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.FailureSummary;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.ui.advisor.element.StatusIcon;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/// How severe the result of a failure looks, from the mildest to the worst.
enum ResultTone {
    GOOD("good"),
    RECOVERS("recovers"),
    NOT_SIMULATED("unsimulated"),
    BAD("bad");

    /// Orders results from the mildest to the worst.
    static final Comparator<FailureResult> SEVERITY = Comparator.comparing(ResultTone::of)
            .thenComparingLong(FailureResult::notReturning)
            .thenComparingLong(FailureResult::missedTargets)
            .thenComparing(result -> result.longestRecovery().orElse(Duration.ZERO))
            .thenComparingInt(result -> result.interrupted().size());

    private final String className;

    ResultTone(String className) {
        this.className = className;
    }

    static ResultTone of(FailureResult result) {
        List<VmOutcome> vms = result.interrupted();
        if (result.missedTargets() > 0 || vms.stream().anyMatch(VmOutcome::isLost)) {
            return BAD;
        }
        if (result.notSimulated() > 0 || result.isUnconfirmed()) {
            return NOT_SIMULATED;
        }
        return vms.isEmpty() || FailureSummary.targets(result).isPresent() ? GOOD : RECOVERS;
    }

    String className() {
        return className;
    }

    Span sign() {
        return switch (this) {
            case GOOD -> StatusIcon.MET.sign();
            case RECOVERS -> StatusIcon.CONDITION.sign();
            case NOT_SIMULATED -> StatusIcon.UNCHECKED.sign();
            case BAD -> StatusIcon.FAILED.sign();
        };
    }
}
