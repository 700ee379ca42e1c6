package io.faultline.course.staff;

import io.faultline.account.Admission;
import io.faultline.course.classes.ClassId;

/// The result of accepting an invitation with a new account.
public sealed interface AcceptanceResult {

    record Accepted(Admission admission, ClassId classId) implements AcceptanceResult {}

    record InvalidName(String reason) implements AcceptanceResult {}

    record InvalidPassword(String reason) implements AcceptanceResult {}

    /// The invitation is unknown, used, revoked or expired.
    record InvalidInvitation() implements AcceptanceResult {}
}
