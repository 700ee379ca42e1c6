package io.faultline.workbench;

import io.faultline.account.access.GuestLimitException;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.RestrictedException;
import java.time.Duration;
import java.time.Instant;

/// Limits how many attempts and sandboxes one person creates.
final class AttemptQuota {

    /// Is a daily limit, because learners cannot delete their sandboxes and a total would lock them out for good.
    static final int SANDBOXES_PER_DAY = 200;

    private AttemptQuota() {}

    /// Returns the ID of the person, or throws if they may not create another attempt.
    static PersonId require(Person person, boolean sandbox, Surroundings around) {
        if (person.isGuest() && around.attempts().of(person.id()).size() >= Workbench.MAX_GUEST_ATTEMPTS) {
            throw new GuestLimitException(Workbench.MAX_GUEST_ATTEMPTS, "attempts");
        }
        Instant dayAgo = around.wall().instant().minus(Duration.ofDays(1));
        if (sandbox
                && !person.isInstructor()
                && around.attempts().countSandboxesSince(person.id(), dayAgo) >= SANDBOXES_PER_DAY) {
            throw new RestrictedException("You have opened " + SANDBOXES_PER_DAY
                    + " sandboxes in the last 24 hours. Continue or reset one of them, or try again later.");
        }
        return person.id();
    }
}
