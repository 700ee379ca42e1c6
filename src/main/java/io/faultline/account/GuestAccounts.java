package io.faultline.account;

import io.faultline.account.person.NameScope;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.PersonName;
import io.faultline.account.person.Role;
import java.time.InstantSource;
import java.util.UUID;

/// Creates and deletes guest accounts. The caller decides whether a guest is allowed.
///
/// A guest has no secret and cannot sign in: only the browser that created the account has access to it.
public final class GuestAccounts {

    private static final NameScope SCOPE = new NameScope("guest");

    private final People people;
    private final Secrets secrets;
    private final CurrentPerson current;
    private final InstantSource clock;

    GuestAccounts(People people, Secrets secrets, CurrentPerson current, InstantSource clock) {
        this.people = people;
        this.secrets = secrets;
        this.current = current;
        this.clock = clock;
    }

    public Admission create() {
        var name = new PersonName("Guest", UUID.randomUUID().toString());
        return Admission.of(people.add(SCOPE, name, Role.GUEST, "", false, clock.instant()));
    }

    /// Ends the guest's sessions, except that of the caller, and forgets the guest's browser.
    public void signOut(PersonId guest) {
        if (people.find(guest)
                .filter(account ->
                        !account.person().isGuest() && !account.person().isLocalProfile())
                .isPresent()) {
            throw new IllegalArgumentException("Person " + guest.value() + " is not a guest.");
        }
        secrets.endAll(guest, current.visit());
    }

    /// Signs out and deletes a guest who owns no attempts.
    public void delete(PersonId guest) {
        current.visit().filter(visit -> visit.belongsTo(guest)).ifPresent(Visits.Visit::beginSwitchingAccount);
        signOut(guest);
        people.delete(guest);
    }
}
