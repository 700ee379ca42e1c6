package io.faultline.account;

import io.faultline.account.credentials.ReturnKey;
import io.faultline.account.credentials.SignInCode;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.PersonName;
import io.faultline.account.person.Role;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;

/// Manages the accounts of learners on a roster. The caller has checked whose learners they are.
///
/// ```
/// create ──> has a sign-in code ──redeem──> has a recovery phrase
///                    ^───────────issueCode───────────┘
/// ```
@Component
public final class RosterAccounts {

    private final People people;
    private final Secrets secrets;
    private final Guesses guesses;
    private final RandomGenerator random;
    private final InstantSource clock;

    RosterAccounts(People people, Secrets secrets, Guesses guesses, RandomGenerator random, InstantSource clock) {
        this.people = people;
        this.secrets = secrets;
        this.guesses = guesses;
        this.random = random;
        this.clock = clock;
    }

    /// Creates a learner who cannot sign in until a code is issued; empty if the name is taken.
    public Optional<Person> create(NameScope scope, PersonName name) {
        if (people.find(scope, name.key()).isPresent()) {
            return Optional.empty();
        }
        try {
            return Optional.of(people.add(scope, name, Role.LEARNER, "", false, clock.instant())
                    .person());
        } catch (DuplicateKeyException joinedMeanwhile) {
            return Optional.empty();
        }
    }

    /// Issues a sign-in code. It replaces the learner's earlier code or recovery phrase, and ends their sessions.
    public SignInCode issueCode(PersonId learner) {
        requireLearner(learner);
        var code = SignInCode.draw(random);
        secrets.replaceWithCode(learner, code);
        return code;
    }

    /// Returns whose code this is, without using it up.
    public Optional<Person> findByCode(SignInCode code) {
        return people.findBySignInCode(code.hash()).map(Account::person);
    }

    /// Returns a new recovery phrase, which opens nothing until it is passed to [#redeem].
    public ReturnKey drawPhrase() {
        return ReturnKey.draw(random);
    }

    /// Exchanges a code for a recovery phrase. Of several callers with the same code, only one succeeds.
    public Optional<Admission> redeem(SignInCode code, ReturnKey phrase) {
        return people.findBySignInCode(code.hash()).flatMap(account -> {
            if (!people.redeemSignInCode(code.hash(), secrets.hash(phrase.printed()))) {
                return Optional.empty();
            }
            guesses.right(Guesses.Target.account(account.scope(), account.nameKey()));
            return Optional.of(Admission.of(account));
        });
    }

    /// Returns false if the learner's sessions have been ended since the admission, as a new phrase or code does.
    public boolean isStillValid(Admission admission) {
        return people.find(admission.person().id())
                .filter(account -> account.revocations() == admission.revocations())
                .isPresent();
    }

    /// Ends the learner's sessions once the transaction commits, and forgets their computers.
    public void signOut(PersonId learner) {
        secrets.endAll(learner, Optional.empty());
    }

    /// Frees the learner's name for others. The account keeps it for display, but cannot be found by it.
    public void releaseName(PersonId learner) {
        // The key of a name has no hyphen, so this one cannot be typed.
        people.rename(learner, new PersonName(requireLearner(learner).person().name(), "merged-" + learner.value()));
    }

    /// Reverses [#releaseName], and returns false if somebody else has taken the name since.
    public boolean reclaimName(PersonId learner) {
        Account account = requireLearner(learner);
        var name = PersonName.of(account.person().name());
        if (people.find(account.scope(), name.key()).isPresent()) {
            return false;
        }
        try {
            people.rename(learner, name);
            return true;
        } catch (DuplicateKeyException takenMeanwhile) {
            return false;
        }
    }

    private Account requireLearner(PersonId id) {
        return people.find(id)
                .filter(account -> account.person().role() == Role.LEARNER)
                .orElseThrow(() -> new IllegalArgumentException("Person " + id.value() + " is not a learner."));
    }
}
