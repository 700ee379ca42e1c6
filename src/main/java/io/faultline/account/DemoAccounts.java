package io.faultline.account;

import io.faultline.account.credentials.OneTimePassword;
import io.faultline.account.person.PersonId;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;

/// Acts for the sample accounts without their passwords. It is not a component: only a demo imports it as a bean.
public final class DemoAccounts {
    private final People people;
    private final Secrets secrets;
    private final RandomGenerator random;

    DemoAccounts(People people, Secrets secrets, RandomGenerator random) {
        this.people = people;
        this.secrets = secrets;
        this.random = random;
    }

    /// Sets and returns a random password that need not be changed at sign-in.
    public String assignPassword(PersonId instructor) {
        String password = OneTimePassword.draw(random);
        secrets.replace(people.find(instructor).orElseThrow(), password, false, Optional.empty());
        return password;
    }

    /// Returns an admission for [Door#enter], or empty if the account has been deleted.
    public Optional<Admission> admit(PersonId person) {
        return people.find(person).map(Admission::of);
    }

    /// Calls services on this thread with the permissions of a person.
    public <T> T callAs(PersonId person, Supplier<T> action) {
        SecurityContext previous = SecurityContextHolder.getContext();
        SecurityContext context = SecurityContextHolder.createEmptyContext();
        context.setAuthentication(Door.authentication(admit(person).orElseThrow()));
        SecurityContextHolder.setContext(context);
        try {
            return action.get();
        } finally {
            SecurityContextHolder.setContext(previous);
        }
    }
}
