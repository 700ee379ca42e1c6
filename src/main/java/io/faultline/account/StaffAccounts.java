package io.faultline.account;

import io.faultline.account.credentials.PasswordCheck;
import io.faultline.account.person.NameCheck;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.PersonName;
import io.faultline.account.person.Role;
import java.time.InstantSource;
import java.util.Optional;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;

/// Creates instructor accounts and ends their sessions. The caller has checked the invitation.
@Component
public final class StaffAccounts {

    /// The result of creating an account. Each reason is written for the person who filled in the form.
    public sealed interface Result {

        record Created(Admission admission) implements Result {}

        record InvalidName(String reason) implements Result {}

        record InvalidPassword(String reason) implements Result {}
    }

    private final People people;
    private final Secrets secrets;
    private final Visits visits;
    private final InstantSource clock;

    StaffAccounts(People people, Secrets secrets, Visits visits, InstantSource clock) {
        this.people = people;
        this.secrets = secrets;
        this.visits = visits;
        this.clock = clock;
    }

    public Result create(String typedName, String password) {
        return switch (NameCheck.of(typedName)) {
            case NameCheck.Bad(var reason) -> new Result.InvalidName(reason);
            case NameCheck.Good(var name) -> create(name, password);
        };
    }

    private Result create(PersonName name, String password) {
        var taken = new Result.InvalidName(
                "An account with this name exists. If it is yours, sign in. Otherwise, add an initial to your name.");
        if (people.find(NameScope.STAFF, name.key()).isPresent()) {
            return taken;
        }
        var fault = PasswordCheck.fault(password, name.shown(), "");
        if (fault.isPresent()) {
            return new Result.InvalidPassword(fault.get());
        }
        try {
            return new Result.Created(Admission.of(people.add(
                    NameScope.STAFF, name, Role.INSTRUCTOR, secrets.hash(password), false, clock.instant())));
        } catch (DuplicateKeyException concurrent) {
            return taken;
        }
    }

    /// Closes the open pages of somebody who has lost access to a class. Remembered computers sign in again.
    public void endSessions(PersonId person) {
        visits.end(person, Optional.empty());
    }
}
