package io.faultline.account;

import io.faultline.account.credentials.OneTimePassword;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.PersonName;
import io.faultline.coordination.ChangeFeed;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.factory.PasswordEncoderFactories;

/// A way back in for an instructor who has forgotten the password, opened by whoever has the machine.
public final class LostPassword {

    private final People people;
    private final Secrets secrets;
    private final Guesses guesses;
    private final RandomGenerator random;

    LostPassword(People people, Secrets secrets, Guesses guesses, RandomGenerator random) {
        this.people = people;
        this.secrets = secrets;
        this.guesses = guesses;
        this.random = random;
    }

    /// Without the server. Servers on the same database end the old sessions at their next periodic check.
    public static LostPassword in(DataSource source) {
        var sql = JdbcClient.create(source);
        var clock = InstantSource.system();
        var transactions = new AccountTransactions(source);
        var people = new People(sql, transactions);
        var visits = Visits.following(ChangeFeed.NONE, Runnable::run, new StoredSignIns(sql, clock), transactions);
        var hashes = PasswordEncoderFactories.createDelegatingPasswordEncoder();
        return new LostPassword(
                people,
                new Secrets(people, new Computers(sql), visits, hashes, transactions),
                new Guesses(new RateLimitTable(source, clock)),
                new SecureRandom());
    }

    /// A one-time password, to be replaced at the next sign-in; the old password dies, with all that it opened.
    ///
    /// @return empty when there is no such instructor
    public Optional<String> replace(String name) {
        return people.find(NameScope.STAFF, PersonName.keyOf(name)).map(account -> {
            var password = OneTimePassword.draw(random);
            secrets.reset(account.person().id(), password);
            guesses.right(Guesses.Target.account(account.scope(), account.nameKey()));
            return password;
        });
    }

    /// Everybody whom it may concern.
    public List<String> names() {
        return people.names(NameScope.STAFF);
    }
}
