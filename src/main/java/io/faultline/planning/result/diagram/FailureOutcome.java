package io.faultline.planning.result.diagram;

import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureImpact.Location;
import java.util.List;

/// What a failure does to the VMs of a design, whatever is required of it.
///
/// @param failed  whether VMs stay down, other than those that are exempt from the requirement
/// @param text    what happens to the VMs, such as `23 of 92 VMs restart`
/// @param details sentences about the failed component, the VMs that stay down and what is calculated
public record FailureOutcome(boolean failed, String text, Source source, List<String> details) {
    /// Where the outcome comes from.
    public enum Source {
        /// Nothing fails.
        NONE(""),
        PENDING(""),
        SIMULATED("Simulated"),
        CALCULATED("Calculated"),
        UNAVAILABLE("Why?");

        private final String title;

        Source(String title) {
            this.title = title;
        }

        /// Returns the label of the link to the details; empty if there are none.
        public String title() {
            return title;
        }
    }

    public static FailureOutcome of(DesignResult result, FailedPart part) {
        if (part == FailedPart.NONE || !part.existsIn(result)) {
            return new FailureOutcome(false, withoutFailure(part), Source.NONE, List.of());
        }
        FailureImpact impact = part.kind().flatMap(result::impact).orElse(null);
        if (impact == null) {
            return new FailureOutcome(false, "Simulating…", Source.PENDING, List.of());
        }
        if (impact.basis() == FailureImpact.Basis.UNAVAILABLE) {
            return new FailureOutcome(false, "Not simulated", Source.UNAVAILABLE, List.of(impact.reason()));
        }
        var text = new ImpactText(result, impact);
        return new FailureOutcome(
                impact.count(Location.NOWHERE) > 0 && !text.onlyVmsWithoutTargetStayDown(),
                text.outcome(),
                impact.basis() == FailureImpact.Basis.SIMULATED ? Source.SIMULATED : Source.CALCULATED,
                text.details());
    }

    /// Returns the text for normal operation, or for a part that does not exist.
    public static String withoutFailure(FailedPart part) {
        return part == FailedPart.NONE ? "Normal operation" : part == FailedPart.WITNESS ? "No witness" : "No WAN link";
    }
}
