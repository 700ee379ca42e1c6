package io.faultline.account;

import io.faultline.account.access.ForAnyone;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForNewPassword;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.credentials.PasswordCheck;
import io.faultline.account.credentials.ReturnKey;
import io.faultline.account.credentials.ReturnKey.Reading;
import io.faultline.account.person.NameCheck;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.PersonName;
import io.faultline.account.person.Role;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.stereotype.Service;
import org.springframework.util.function.SingletonSupplier;

/// Who may come in. A wrong secret costs as much time as a right one, whether or not the name exists; only an
/// address that has asked for thousands of names that do not is answered without that cost. Results are values;
/// [Door] turns an [Admission] into an HTTP session.
@Service
public class Accounts {

    /// Limits the hashes that one sign-in can cost. Further namesakes enter their name with its suffix.
    private static final int MAX_NAMESAKES = 10;

    private final People people;
    private final Secrets secrets;
    private final Computers computers;
    private final Guesses guesses;
    private final SignInLimiter limiter;
    private final CurrentPerson current;
    private final RandomGenerator random;
    private final InstantSource clock;
    private final Supplier<String> nobodysHash;

    Accounts(
            People people,
            Secrets secrets,
            Computers computers,
            Guesses guesses,
            KnownBrowsers browsers,
            CurrentPerson current,
            RandomGenerator random,
            InstantSource clock) {
        this.people = people;
        this.secrets = secrets;
        this.computers = computers;
        this.guesses = guesses;
        this.limiter = new SignInLimiter(guesses, browsers);
        this.current = current;
        this.random = random;
        this.clock = clock;
        this.nobodysHash =
                SingletonSupplier.of(() -> secrets.hash(ReturnKey.draw(random).printed()));
    }

    @ForAnyone
    public SignInResult signInInstructor(String name, String password, String address) {
        if (PasswordCheck.tooLong(password)) {
            return new SignInResult.WrongNameOrSecret();
        }
        return signIn(NameScope.STAFF, name, password, address);
    }

    @ForAnyone
    public SignInResult signInLearner(NameScope scope, String name, String typedKey, String address) {
        return switch (ReturnKey.read(typedKey)) {
            case Reading.Unreadable(var reason) -> new SignInResult.Unreadable(reason);
            case Reading.Read(var key) -> signIn(scope, name, key.printed(), address);
        };
    }

    /// A new learner. The caller has checked that this person may join the circle, by a class code for instance.
    @ForAnyone
    public EnrolResult enrol(NameScope scope, String typedName) {
        return switch (NameCheck.of(typedName)) {
            case NameCheck.Bad(var reason) -> new EnrolResult.BadName(reason);
            case NameCheck.Good(var name) -> enrol(scope, name);
        };
    }

    /// Puts a learner's name right, who signs in with the new one from then on. The caller has checked whose
    /// learner this is.
    ///
    /// @return why not; empty when it is done
    @ForInstructors
    public Optional<String> rename(PersonId learner, String typedName) {
        var account = people.find(learner).orElseThrow(Accounts::noSuchLearner);
        if (account.person().role() != Role.LEARNER) {
            throw noSuchLearner();
        }
        return switch (NameCheck.of(typedName)) {
            case NameCheck.Bad(var reason) -> Optional.of(reason);
            case NameCheck.Good(var name) -> {
                try {
                    people.rename(learner, name);
                    yield Optional.empty();
                } catch (DuplicateKeyException taken) {
                    yield Optional.of("This name is already used in the class.");
                }
            }
        };
    }

    @ForNewPassword
    public PasswordResult changePassword(String currentPassword, String newPassword, String address) {
        var person = current.require();
        var account = people.find(person.id()).orElseThrow();
        return switch (signInInstructor(account.person().name(), currentPassword, address)) {
            case SignInResult.SignedIn _ ->
                PasswordCheck.fault(newPassword, person.name(), currentPassword)
                        .<PasswordResult>map(PasswordResult.BadPassword::new)
                        .orElseGet(() -> replacePassword(account, newPassword));
            case SignInResult.TooSoon(var seconds) -> new PasswordResult.TooSoon(seconds);
            case SignInResult.WrongNameOrSecret _, SignInResult.Unreadable _ -> new PasswordResult.WrongCurrent();
        };
    }

    /// The caller once more, for [Door#remember].
    @ForSignedIn
    public Admission admission() {
        return Admission.of(people.find(current.require().id()).orElseThrow());
    }

    /// How many computers let the caller in without key or password.
    @ForSignedIn
    public int rememberedComputers() {
        return computers.count(current.require().id(), clock.instant().minus(Remembrance.MAXIMUM_AGE));
    }

    /// Ends all sessions of the caller but this one, and forgets their computers.
    @ForSignedIn
    public void signOutElsewhere() {
        secrets.endAll(current.require().id(), current.visit());
    }

    /// Those of the people named who exist, by name.
    @ForInstructors
    public List<Person> people(Collection<PersonId> ids) {
        return people.all(ids);
    }

    private PasswordResult replacePassword(Account account, String password) {
        if (!secrets.replace(account, password, false, current.visit())) {
            return new PasswordResult.WrongCurrent();
        }
        return new PasswordResult.Changed(
                Admission.of(people.find(account.person().id()).orElseThrow()));
    }

    private SignInResult signIn(NameScope scope, String name, String secret, String address) {
        var key = name.length() > 400 ? "" : PersonName.keyOf(name);
        List<Account> candidates = candidates(scope, key);
        if (candidates.isEmpty()) {
            return refuseUnknown(scope, key, secret, address);
        }
        SignInResult refusal = new SignInResult.WrongNameOrSecret();
        for (Account candidate : candidates) {
            // A try counts against each account that it is compared with, so a namesake gains no guesses.
            SignInResult result = limiter.attempt(candidate, () -> secrets.matches(secret, candidate.secretHash()));
            if (result instanceof SignInResult.SignedIn) {
                return result;
            }
            if (result instanceof SignInResult.TooSoon) {
                refusal = result;
            }
        }
        return refusal;
    }

    /// Returns the account with this name, and in a class those of namesakes such as `Ann Lee (04715)`.
    private List<Account> candidates(NameScope scope, String key) {
        List<Account> namesakes =
                key.isEmpty() || scope.equals(NameScope.STAFF) ? List.of() : people.namesakes(scope, key);
        return Stream.concat(people.find(scope, key).stream(), namesakes.stream())
                .filter(account -> !account.secretHash().isEmpty())
                .limit(MAX_NAMESAKES)
                .toList();
    }

    private SignInResult refuseUnknown(NameScope scope, String key, String secret, String address) {
        if (guesses.begin(Guesses.Target.address(address)).isPresent()) {
            return new SignInResult.WrongNameOrSecret();
        }
        var wait = guesses.begin(Guesses.Target.account(scope, key));
        if (wait.isPresent()) {
            return new SignInResult.TooSoon(wait.getAsInt());
        }
        secrets.matches(secret, nobodysHash.get());
        return new SignInResult.WrongNameOrSecret();
    }

    private EnrolResult enrol(NameScope scope, PersonName name) {
        if (people.find(scope, name.key()).isPresent()) {
            return new EnrolResult.NameTaken();
        }
        var key = ReturnKey.draw(random);
        try {
            var account = people.add(scope, name, Role.LEARNER, secrets.hash(key.printed()), false, clock.instant());
            return new EnrolResult.Enrolled(Admission.of(account), key);
        } catch (DuplicateKeyException somebodyWasQuicker) {
            return new EnrolResult.NameTaken();
        }
    }

    private static AccessDeniedException noSuchLearner() {
        return new AccessDeniedException("The learner was not found.");
    }
}
