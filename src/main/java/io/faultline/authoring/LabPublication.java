package io.faultline.authoring;

import io.faultline.course.classes.ClassId;

/// The revision of a lab that a class is offered.
///
/// @param draftVersion the version of the draft from which it was published
/// @param practice whether learners also find it in their catalog
public record LabPublication(
        String lab, ClassId classId, String hash, int revision, long draftVersion, boolean practice) {

    /// Returns its description in the audit log.
    String describe(String title) {
        return title + ", r" + revision + (practice ? ", for assignments and practice" : ", for assignments");
    }
}
