package io.faultline.account;

import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonName;
import io.faultline.account.person.Role;
import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.Deployment;
import io.faultline.testing.Wiring;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.DelegatingPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;

/// This room wired by hand on an empty database, with a clock that stands still and bcrypt at its lowest cost.
/// Method rules are not in force here: [ServiceRolesTest] proves those.
public final class AccountRoom {

    public final Database database;
    public final TestClock clock = new TestClock();
    public final Random random = new Random(7);
    public final Guesses guesses;
    public final CurrentPerson current = new CurrentPerson(SecurityContextHolder.getContextHolderStrategy());
    final PasswordEncoder hashes =
            new DelegatingPasswordEncoder("bcrypt", Map.of("bcrypt", new BCryptPasswordEncoder(4)));
    final RateLimitTable limits;
    final People people;
    final Computers computers;
    final Visits visits;
    final Secrets secrets;
    final Remembrance remembrance;
    final Door door;
    public final Accounts accounts;
    public final GuestAccounts guests;
    public final FirstInstructor firstInstructor;

    public AccountRoom() {
        this(Database.empty());
    }

    public AccountRoom(Database database) {
        this(database, Deployment.SINGLE, ChangeFeed.NONE);
    }

    /// Wires one of several servers if the deployment is shared.
    public AccountRoom(Database database, Deployment deployment, ChangeFeed feed) {
        this.database = database;
        var transactions = new AccountTransactions(database.source());
        limits = new RateLimitTable(database.source(), clock);
        guesses = new Guesses(deployment.shared() ? limits : new BufferedTryCounter(limits, clock::nanos));
        people = new People(database.sql(), transactions);
        computers = new Computers(database.sql());
        visits = Visits.following(feed, Runnable::run, new StoredSignIns(database.sql(), clock), transactions);
        secrets = new Secrets(people, computers, visits, hashes, transactions);
        remembrance = new Remembrance(computers, people, random, clock);
        var browsers = new KnownBrowsers(limits, random);
        accounts = new Accounts(people, secrets, computers, guesses, browsers, current, random, clock);
        guests = new GuestAccounts(people, secrets, current, clock);
        firstInstructor = new FirstInstructor(people, secrets, random, clock, deployment);
        door = new Door(
                SecurityContextHolder.getContextHolderStrategy(),
                new HttpSessionSecurityContextRepository(),
                visits,
                people,
                remembrance,
                browsers,
                deployment);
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
        var admission = Admission.of(people.find(person.id()).orElseThrow());
        remembrance.begin(admission);
        visits.begin(admission, Optional.empty(), Optional.empty(), Duration.ofHours(1));
    }

    /// Somebody enters a wrong class code, and the count is stored.
    public void storeWrongTry() {
        guesses.begin(Guesses.Target.address("192.0.2.1"));
        guesses.counter().save();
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
        actAs(Admission.of(new Account(
                account.person(),
                account.scope(),
                account.nameKey(),
                account.secretHash(),
                false,
                account.revocations())));
        return account.person();
    }
}
