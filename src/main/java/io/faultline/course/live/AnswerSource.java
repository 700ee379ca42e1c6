package io.faultline.course.live;

import io.faultline.course.assignments.AssignmentId;
import java.util.Optional;

/// Attempts whose answers can be charted: those at an assignment, or the recent practice of a lab.
///
/// @param hash the revision whose questions are offered
public record AnswerSource(String title, String lab, String hash, Optional<AssignmentId> assignment) {

    /// Returns what identifies the source within its class.
    public String key() {
        return assignment.map(id -> String.valueOf(id.value())).orElse("practice-" + lab);
    }
}
