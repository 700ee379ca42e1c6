package io.faultline.account;

import io.faultline.account.person.NameScope;
import java.time.Duration;
import java.util.OptionalInt;

/// Slows guessing, and shuts nobody else out. A wrong key counts against its account alone; an address answers only
/// for class codes and names that do not exist. So whoever shares a school's one address comes in, however often
/// others mistype.
///
/// Each target has some wrong tries at once and gets one back after a while. What a guesser can try in a day:
///
/// - against an account, from all unknown browsers: 1,445 keys, of 17.6 million million (33 million years for all);
/// - from an address: 10,640 class codes, of 148 million (38 years), or names that do not exist.
///
/// A try counts as wrong from its first moment and is given back when it turns out right, so that a burst in parallel
/// cannot slip through. One made too soon is refused at once with the seconds left: no thread sleeps, and the wait
/// does not grow. The counts are shared by all servers and survive a restart. [SignInLimiter] adds an allowance for
/// each browser that has signed in before.
public final class Guesses {

    private final TryCounter counter;

    Guesses(TryCounter counter) {
        this.counter = counter;
    }

    /// What is being guessed, or from where: so many tries at once, and one more after each such time.
    public record Target(String kind, String value, int atOnce, Duration oneMoreAfter) {

        static Target account(NameScope scope, String key) {
            return new Target("account", scope.value() + "/" + key, 5, Duration.ofMinutes(1));
        }

        public static Target address(String address) {
            return new Target("address", address, 2_000, Duration.ofSeconds(10));
        }
    }

    /// Counts a try, or says how many seconds are left until the next one is taken.
    public OptionalInt begin(Target target) {
        Duration wait = counter.take(target);
        return wait.isZero()
                ? OptionalInt.empty()
                : OptionalInt.of((int) Math.max(1, wait.plusMillis(999).toSeconds()));
    }

    /// The try was right. An account's slate is wiped; an address gets back this try only, or one right guess would
    /// buy thousands of wrong ones.
    public void right(Target target) {
        if (target.kind().equals("account")) {
            counter.reset(target);
        } else {
            counter.refund(target);
        }
    }

    TryCounter counter() {
        return counter;
    }
}
