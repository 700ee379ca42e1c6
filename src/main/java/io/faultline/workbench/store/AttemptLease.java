package io.faultline.workbench.store;

import io.faultline.workbench.model.AttemptId;

/// The right of one server to write one attempt.
///
/// @param token the fencing token: it grows with every acquisition, so a former holder's token is never valid again
public record AttemptLease(AttemptId attempt, long token) {}
