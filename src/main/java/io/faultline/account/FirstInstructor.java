package io.faultline.account;

import io.faultline.account.credentials.OneTimePassword;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.PersonName;
import io.faultline.account.person.Role;
import io.faultline.coordination.Deployment;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.core.annotation.Order;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;

/// Appoints the instructor on first start and prints the one-time password. Until they have chosen their own, each
/// start draws a new one: a password lost with its log costs a restart, and an old log opens nothing.
/// A one-time password from [LostPassword] is kept, because somebody is about to use it.
///
/// On a shared database only the server that creates the account prints a password, and no start replaces it.
/// Otherwise every log but one would show a password that does not work.
@Component
@Order(10)
public final class FirstInstructor implements ApplicationRunner {

    static final String NAME = Person.ADMINISTRATOR_NAME;

    private static final Logger LOG = LoggerFactory.getLogger(FirstInstructor.class);

    private final People people;
    private final Secrets secrets;
    private final RandomGenerator random;
    private final InstantSource clock;
    private final Deployment deployment;

    FirstInstructor(
            People people, Secrets secrets, RandomGenerator random, InstantSource clock, Deployment deployment) {
        this.people = people;
        this.secrets = secrets;
        this.random = random;
        this.clock = clock;
        this.deployment = deployment;
    }

    @Override
    public void run(ApplicationArguments arguments) {
        var known = people.find(NameScope.STAFF, NAME);
        if (known.isPresent() && !known.get().mustChangePassword()) {
            return;
        }
        if (known.isPresent() && people.wasPasswordReset(known.get().person().id())) {
            LOG.info("Sign in as {} with the password that `faultline password` printed", NAME);
            return;
        }
        var password = OneTimePassword.draw(random);
        boolean isSet = known.map(
                        account -> !deployment.shared() && secrets.replace(account, password, true, Optional.empty()))
                .orElseGet(() -> create(password));
        if (isSet) {
            LOG.info("Sign in as {} with the one-time password {}", NAME, password);
        } else {
            LOG.info(
                    "Sign in as {} with the password in the log of the server that started first. "
                            + "If it is lost, run `faultline password {} --database URL`",
                    NAME,
                    NAME);
        }
    }

    /// Returns false if another server was quicker.
    private boolean create(String password) {
        try {
            people.add(
                    NameScope.STAFF,
                    PersonName.of(NAME),
                    Role.INSTRUCTOR,
                    secrets.hash(password),
                    true,
                    clock.instant());
            return true;
        } catch (DuplicateKeyException createdMeanwhile) {
            return false;
        }
    }

    /// Who owns what the first start makes.
    public PersonId id() {
        return people.find(NameScope.STAFF, NAME).orElseThrow().person().id();
    }
}
