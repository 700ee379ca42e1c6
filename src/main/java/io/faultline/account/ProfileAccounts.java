package io.faultline.account;

import io.faultline.account.credentials.ReturnKey;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.PersonName;
import io.faultline.account.person.Role;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;

/// Stores the accounts of local profiles. The caller decides whether a profile is allowed.
@Component
public final class ProfileAccounts {
    public static final NameScope SCOPE = new NameScope("profile");

    private final People people;
    private final Secrets secrets;
    private final CurrentPerson current;
    private final RandomGenerator random;
    private final InstantSource clock;

    ProfileAccounts(
            People people, Secrets secrets, CurrentPerson current, RandomGenerator random, InstantSource clock) {
        this.people = people;
        this.secrets = secrets;
        this.current = current;
        this.random = random;
        this.clock = clock;
    }

    public int count() {
        return people.names(SCOPE).size();
    }

    public boolean exists(PersonName name) {
        return people.find(SCOPE, name.key()).isPresent();
    }

    /// Returns a recovery phrase without storing it.
    public ReturnKey drawPhrase() {
        return ReturnKey.draw(random);
    }

    /// Creates a profile; empty if the name is taken.
    public Optional<Admission> create(PersonName name, ReturnKey phrase) {
        try {
            String hash = secrets.hash(phrase.printed());
            return Optional.of(Admission.of(people.add(SCOPE, name, Role.PROFILE, hash, false, clock.instant())));
        } catch (DuplicateKeyException taken) {
            return Optional.empty();
        }
    }

    /// Replaces the caller's phrase and ends their other sessions; empty if the caller is not a local profile.
    public Optional<Admission> replacePhrase(ReturnKey phrase) {
        PersonId id = current.require().id();
        Optional<Account> profile =
                people.find(id).filter(account -> account.person().isLocalProfile());
        return profile.isPresent() && secrets.replace(profile.get(), phrase.printed(), false, current.visit())
                ? people.find(id).map(Admission::of)
                : Optional.empty();
    }

    /// Ends the caller's other sessions, and lets this one outlast the account long enough to sign out.
    public void prepareDeletion() {
        current.visit().ifPresent(Visits.Visit::beginSwitchingAccount);
        secrets.endAll(current.require().id(), current.visit());
    }
}
