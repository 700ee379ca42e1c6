package io.faultline.workbench.model;

import io.faultline.account.person.PersonId;
import io.faultline.lab.Mode;
import java.time.Instant;
import java.util.Optional;

/// What an attempt began with, kept word for word, so that a later change of a file changes no attempt.
///
/// @param hash      identity of the lab; empty for a free bench, whose blueprint is kept whole
/// @param blueprint text of a free bench; empty for a lab
/// @param model     version of the model that it was last replayed with
/// @param continues the attempt of an older model from which this one goes on
/// @param replaced  whether a later try has taken its place
public record Opening(
        AttemptId id,
        PersonId owner,
        Task task,
        String title,
        String hash,
        String blueprint,
        long seed,
        int model,
        Instant openedAt,
        Instant lastSeenAt,
        Optional<AttemptId> continues,
        Optional<Closure> closure,
        Mode mode,
        Optional<Receipt> handedIn,
        boolean replaced) {

    /// Returns whether it is hidden even from the instructors of its owner.
    public boolean isConfidential() {
        return task.equals(Task.FreeBench.CONFIDENTIAL);
    }

    /// When and why nothing more can be done in it.
    public record Closure(Instant at, String why) {}
}
