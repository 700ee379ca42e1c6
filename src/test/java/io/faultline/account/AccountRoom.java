package io.faultline.account;

import io.faultline.testing.Wiring;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.DelegatingPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;

/// This room wired by hand on an empty database, with a clock that stands still and bcrypt at its lowest cost.
/// Method rules are not in force here: [ServiceRolesTest] proves those.
public final class AccountRoom {

    public final Database database;
    public final TestClock clock = new TestClock();
    public final Random random = new Random(7);
    public final Guesses guesses = new Guesses(clock::nanos);
    public final CurrentPerson current = new CurrentPerson(SecurityContextHolder.getContextHolderStrategy());
    final PasswordEncoder hashes =
            new DelegatingPasswordEncoder("bcrypt", Map.of("bcrypt", new BCryptPasswordEncoder(4)));
    final People people;
    final Computers computers;
    final Visits visits;
    final Secrets secrets;
    final Remembrance remembrance;
    public final Accounts accounts;
    public final GuestAccounts guests;
    public final FirstInstructor firstInstructor;

    public AccountRoom() {
        this(Database.empty());
    }

    public AccountRoom(Database database) {
        this.database = database;
        people = new People(database.sql());
        computers = new Computers(database.sql());
        visits = new Visits(Runnable::run, new StoredSignIns(database.sql(), clock));
        secrets = new Secrets(people, computers, visits, hashes);
        remembrance = new Remembrance(computers, people, random, clock);
        accounts = new Accounts(people, secrets, computers, guesses, current, random, clock);
        guests = new GuestAccounts(people, secrets, current, clock);
        firstInstructor = new FirstInstructor(people, secrets, random, clock);
    }

    /// Returns a new wiring that knows the objects of this module and the database.
    public Wiring wiring() {
        return new Wiring()
                .with(database.sql(), database.batches(), database.transactions(), clock, random, guesses, current)
                .with(people, computers, visits, secrets, remembrance, accounts, guests, firstInstructor);
    }

    /// From here on, this thread acts as the person admitted.
    public void actAs(Admission admission) {
        var context = SecurityContextHolder.createEmptyContext();
        context.setAuthentication(Door.authentication(admission));
        SecurityContextHolder.setContext(context);
    }

    public void actAsNobody() {
        SecurityContextHolder.clearContext();
    }

    /// The learner's computer need not ask again.
    public void remember(Person person) {
        remembrance.begin(person.id());
        visits.begin(person.id(), Duration.ofHours(1));
    }

    /// An instructor who has chosen a password, signed in on this thread.
    public Person instructor(String name) {
        var account = people.add(
                NameScope.STAFF,
                PersonName.of(name),
                Role.INSTRUCTOR,
                String.valueOf(hashes.encode("the password of " + name)),
                false,
                clock.instant());
        actAs(Admission.of(account));
        return account.person();
    }

    /// As [FirstInstructor] finds or makes them, signed in on this thread.
    public Person firstInstructor() {
        var account = people.find(firstInstructor.id()).orElseThrow();
        actAs(Admission.of(
                new Account(account.person(), account.scope(), account.nameKey(), account.secretHash(), false)));
        return account.person();
    }
}
