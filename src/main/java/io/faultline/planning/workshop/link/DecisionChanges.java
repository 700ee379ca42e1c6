package io.faultline.planning.workshop.link;

import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Describes how the results of a design differ from those that were recorded.
///
/// @param measured the record as it would be written now; empty until the simulation has finished
public record DecisionChanges(Decision then, Optional<Decision> measured) {

    public List<String> verdicts(DesignResult design) {
        List<String> changes = new ArrayList<>();
        measured.ifPresent(now -> then.verdicts().forEach((need, was) -> {
            var state = now.verdicts().getOrDefault(need, was);
            // Earlier releases recorded a requested purchase as Met if.
            boolean requested = was == VerdictState.MET_IF
                    && state == VerdictState.MET
                    && design.requirements().stream()
                            .anyMatch(verdict -> verdict.need() == need && verdict.state() == was);
            if (state != was && !requested) {
                changes.add(
                        ScenarioTerms.title(need) + " was “" + was.title() + "” and is now “" + state.title() + "”.");
            }
        }));
        if (then.verdicts().isEmpty()) {
            // A record of an earlier release has no verdicts, but runs for each need that it counted as met.
            Decision.verdictsOf(design).forEach((need, state) -> {
                if (state == VerdictState.NOT_MET && then.measured().containsKey(need)) {
                    changes.add(ScenarioTerms.title(need) + " was recorded as met and is now “" + state.title() + "”.");
                }
            });
        }
        return changes;
    }

    public List<String> figures() {
        List<String> changes = new ArrayList<>();
        measured.ifPresent(now -> now.measured().forEach((need, worst) -> {
            var was = then.measured().get(need);
            if (was != null && !was.equals(worst)) {
                changes.add(ScenarioTerms.title(need) + ": the simulated result changed from “" + was.words() + "” to “"
                        + worst.words() + "”.");
            }
        }));
        return changes;
    }
}
