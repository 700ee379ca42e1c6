package io.faultline.course.staff;

/// The result of inviting somebody.
public sealed interface InvitationResult {

    /// The secret is part of the link. Only its hash is stored, so it can be shown only now.
    record Created(String secret) implements InvitationResult {}

    record Refused(String reason) implements InvitationResult {}
}
