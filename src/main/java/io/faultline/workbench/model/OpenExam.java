package io.faultline.workbench.model;

import io.faultline.lab.incident.IncidentSeries;
import java.util.Optional;

/// An attempt at an assigned exam that its owner has started and not submitted.
///
/// @param title of the assignment
/// @param closesOtherLabs whether it closes the attempts at all labs, and not only those at its own
/// @param betweenParts whether it is a submitted part of a final exam, of which another part can still be started
/// @param closesOwnResult whether it is such a part of a make-up, whose result would show the answers at once
public record OpenExam(
        AttemptId attempt,
        String lab,
        String title,
        boolean closesOtherLabs,
        boolean betweenParts,
        boolean closesOwnResult) {

    /// Returns the end of a sentence that says for how long something is closed.
    public String until() {
        return "until you submit " + (betweenParts ? "the last part of the final exam." : "the exam “" + title + "”.");
    }

    /// Returns why this exam closes the other attempts and the results of a lab, if it does.
    Optional<String> closes(String otherLab) {
        if (!closesOtherLabs && !Restrictions.closeTogether(lab, otherLab)) {
            return Optional.empty();
        }
        String scope =
                IncidentSeries.ofId(lab).isPresent() ? "incidents and debriefs" : "attempts and results of this lab";
        return Optional.of(
                "Your other " + (closesOtherLabs ? "attempts and results" : scope) + " are closed " + until());
    }
}
