package io.faultline.course.membership;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;

/// Two rows of a roster that are one person.
///
/// @param merged the learner whose work moves, and whose account is closed
/// @param countExtraAttempts whether attempts beyond an assignment's limit keep their points
public record MergeRequest(ClassId classId, PersonId kept, PersonId merged, boolean countExtraAttempts) {}
