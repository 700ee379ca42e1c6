package io.faultline.account;

import io.faultline.account.person.PersonId;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Signs out learners on behalf of a caller who has checked whose learners they are.
@Component
public final class LearnerSessions {

    private final Secrets secrets;

    LearnerSessions(Secrets secrets) {
        this.secrets = secrets;
    }

    /// Forgets the learner's computers, and ends all sessions when the transaction commits.
    public void endAll(PersonId learner) {
        secrets.endAll(learner, Optional.empty());
    }
}
