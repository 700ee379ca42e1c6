package io.faultline.account;

import io.faultline.account.credentials.SignInCode;
import io.faultline.account.person.PersonId;
import java.util.Objects;
import java.util.Optional;
import org.springframework.security.crypto.password.PasswordEncoder;

/// Passwords and return keys, kept as hashes only. A new one ends whatever the old one opened: other sessions with
/// the pages that are open in them, and remembered computers.
final class Secrets {

    private final People people;
    private final Computers computers;
    private final Visits visits;
    private final PasswordEncoder hashes;
    private final AccountTransactions transactions;

    Secrets(
            People people,
            Computers computers,
            Visits visits,
            PasswordEncoder hashes,
            AccountTransactions transactions) {
        this.people = people;
        this.computers = computers;
        this.visits = visits;
        this.hashes = hashes;
        this.transactions = transactions;
    }

    String hash(String secret) {
        return Objects.requireNonNull(hashes.encode(secret));
    }

    boolean matches(String secret, String hash) {
        return hashes.matches(secret, hash);
    }

    /// Replaces the secret, and returns false if somebody else has replaced it since the account was read.
    ///
    /// @param but the visit in which the secret was changed
    boolean replace(Account account, String secret, boolean oneTime, Optional<Visits.Visit> but) {
        PersonId person = account.person().id();
        String hash = hash(secret);
        return transactions.test(() -> {
            boolean unchanged = people.lockIfSecretIs(person, account.secretHash());
            if (unchanged) {
                people.newSecret(person, hash, oneTime);
                endAll(person, but);
            }
            return unchanged;
        });
    }

    /// Replaces any secret with a one-time password from [LostPassword].
    void reset(PersonId person, String password) {
        String hash = hash(password);
        transactions.run(() -> {
            people.newSecret(person, hash, true);
            people.markPasswordReset(person);
            endAll(person, Optional.empty());
        });
    }

    /// Replaces a learner's secret or earlier code with a sign-in code.
    void replaceWithCode(PersonId learner, SignInCode code) {
        transactions.run(() -> {
            people.setSignInCode(learner, code.hash());
            endAll(learner, Optional.empty());
        });
    }

    void endAll(PersonId person, Optional<Visits.Visit> but) {
        transactions.run(() -> {
            // First, because it locks the person against computers that are just being added.
            visits.end(person, but);
            computers.forgetAll(person);
        });
    }
}
