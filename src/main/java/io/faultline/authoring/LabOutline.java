package io.faultline.authoring;

import java.util.List;

/// What the form for a new question needs to know about a draft.
///
/// @param points          the total of all checks
/// @param reduciblePoints how many of them can be moved to a new question
/// @param hasVariants     whether learners get different parameters or scenarios
public record LabOutline(
        List<StepEntry> steps, int points, int reduciblePoints, boolean offersExam, boolean hasVariants) {

    /// A step, with the path of its text.
    public record StepEntry(String id, String title, String path) {}
}
