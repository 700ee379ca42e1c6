package io.faultline.account;

import io.faultline.account.Guesses.Target;
import io.faultline.account.person.Person;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Limits the wrong passwords and recovery phrases for an account. Each of its [KnownBrowsers] has an allowance of
/// its own, and uses the one that is open to everybody only after that.
final class SignInLimiter {

    private static final Logger LOG = LoggerFactory.getLogger(SignInLimiter.class);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(15);

    private final Guesses guesses;
    private final KnownBrowsers browsers;

    SignInLimiter(Guesses guesses, KnownBrowsers browsers) {
        this.guesses = guesses;
        this.browsers = browsers;
    }

    /// Counts a try, and compares the secret unless a limit has been reached.
    SignInResult attempt(Account account, BooleanSupplier secretMatches) {
        List<Target> counted = browsers.findInCurrentRequest(account.person().id())
                .map(browser -> countForBrowser(account, browser))
                .orElse(List.of());
        if (counted.isEmpty()) {
            Target shared = Target.account(account.scope(), account.nameKey());
            OptionalInt wait = guesses.begin(shared);
            if (wait.isPresent()) {
                warn(account.person());
                return new SignInResult.TooSoon(wait.getAsInt());
            }
            counted = List.of(shared);
        }
        if (!secretMatches.getAsBoolean()) {
            return new SignInResult.WrongNameOrSecret();
        }
        counted.forEach(guesses::right);
        return new SignInResult.SignedIn(Admission.of(account));
    }

    /// Returns the limits against which the try was counted; none if one of them has been reached.
    ///
    /// Whoever had access once can have collected any number of cookies, so the browsers also have a joint limit.
    /// Those from before the last change of the secret have a separate one, and cannot block later browsers.
    private List<Target> countForBrowser(Account account, KnownBrowsers.Entry browser) {
        String prefix = account.person().id().value() + "/";
        String generation = browser.revocations() == account.revocations() ? "current" : "earlier";
        var own = new Target("browser", prefix + browser.id(), 5, Duration.ofMinutes(1));
        var joint = new Target("browsers", prefix + generation, 50, Duration.ofSeconds(6));
        return guesses.begin(own).isEmpty() && guesses.begin(joint).isEmpty() ? List.of(own, joint) : List.of();
    }

    private void warn(Person person) {
        long id = person.id().value();
        if (guesses.begin(new Target("warning", Long.toString(id), 1, WARNING_INTERVAL))
                .isEmpty()) {
            LOG.warn(
                    "Too many failed sign-ins for {} account {}. Browsers that have signed in"
                            + " before have their own limit.",
                    person.role().name().toLowerCase(Locale.ROOT),
                    id);
        }
    }
}
