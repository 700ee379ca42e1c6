package io.faultline.workbench.model;

import java.util.Optional;

/// An attempt at an assigned exam that its owner has started and not submitted.
///
/// @param title of the assignment
/// @param closesOtherLabs whether it closes the attempts at all labs, and not only those at its own
public record OpenExam(AttemptId attempt, String lab, String title, boolean closesOtherLabs) {

    /// Returns why this exam closes the other attempts and the results of a lab, if it does.
    Optional<String> closes(String otherLab) {
        if (!closesOtherLabs && !lab.equals(otherLab)) {
            return Optional.empty();
        }
        return Optional.of("Your other attempts and results" + (closesOtherLabs ? "" : " of this lab")
                + " are closed until you submit the exam “" + title + "”.");
    }
}
