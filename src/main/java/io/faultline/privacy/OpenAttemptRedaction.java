package io.faultline.privacy;

import io.faultline.lab.Mode;
import io.faultline.workbench.Disclosure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Removes from the export of an unsubmitted attempt what its pages withhold from the learner.
@NullMarked
final class OpenAttemptRedaction {
    private static final Set<String> ANSWER_FIELDS = Set.of("check_no", "check_id", "possible", "answer");

    private OpenAttemptRedaction() {}

    /// Changes the document of an attempt in place. The seed determines the answers, and the cause of an incident.
    ///
    /// @param byOwner whether the learner exports it; an instructor's export includes unreleased results
    static void apply(Map<String, Object> document, boolean byOwner) {
        if (!(document.get(ExportedTable.ATTEMPT) instanceof Map<?, ?> attempt)) {
            return;
        }
        var disclosure =
                new Disclosure(Mode.valueOf(String.valueOf(attempt.get("mode"))), attempt.containsKey("handed_in_at"));
        if (disclosure.showsFeedback()) {
            return;
        }
        attempt.remove("seed");
        document.put("withheld_until_submission", byOwner ? "The seed and the results" : "The seed");
        if (byOwner) {
            List.of("result", "results_kept_after_upgrades", "simulator_upgrades", "last_view")
                    .forEach(section -> document.put(section, List.of()));
            if (document.get("checks_and_answers") instanceof List<?> checks) {
                checks.forEach(check -> ((Map<?, ?>) check).keySet().retainAll(ANSWER_FIELDS));
            }
        }
    }
}
