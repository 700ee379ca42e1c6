package io.faultline.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.Guesses.Target;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.NameScope;
import io.faultline.coordination.ChangeFeed;
import io.faultline.testing.Postgres;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.DefaultApplicationArguments;

/// Rate limits and the creation of accounts on two servers.
@Tag("database")
@Tag("long")
class SharedAccountsTest {

    private static final String HERE = "10.0.0.1";
    private static final NameScope CLASS = NameScope.of("class", 1);

    private final TwoServers servers = new TwoServers();
    private final AccountRoom first = servers.first;
    private final AccountRoom second = servers.second;
    private final Target zoe = Target.account(CLASS, "zoe");

    @Test
    void parallelTriesShareOneLimitWhichSurvivesARestartAndAClockThatIsSetBack() {
        assertThat(servers.atOnce(16, server -> server.guesses.begin(zoe)))
                .filteredOn(OptionalInt::isEmpty)
                .hasSize(5);

        AccountRoom restarted = servers.start(ChangeFeed.NONE);
        restarted.clock.pass(Duration.ofSeconds(59));
        assertThat(restarted.guesses.begin(zoe)).hasValue(1);

        restarted.clock.set(restarted.clock.instant().minus(Duration.ofDays(1)));
        assertThat(restarted.guesses.begin(zoe)).hasValue(60);
        restarted.clock.pass(Duration.ofMinutes(1));
        assertThat(restarted.guesses.begin(zoe)).isEmpty();
        assertThat(restarted.guesses.begin(zoe)).hasValue(60);
    }

    @Test
    void aClassOfThreeHundredBehindOneAddressIsAdmittedAndLeavesNoCount() {
        var hall = Target.address(HERE);

        var refused = servers.atOnce(
                10,
                server -> IntStream.range(0, 30)
                        .filter(_ -> server.guesses.begin(hall).isPresent())
                        .count());
        servers.atOnce(10, server -> {
            IntStream.range(0, 30).forEach(_ -> server.guesses.right(hall));
            return true;
        });

        assertThat(refused).containsOnly(0L);
        assertThat(first.limits.readAll()).isEmpty();
    }

    @Test
    void onlyHashesAreStoredAndTheyExpire() {
        first.accounts.signInInstructor("mysecretpassword", "x", HERE);

        assertThat(rows()).hasSize(2).allMatch(hash -> hash.matches("[0-9a-f]{64}"));
        assertThat(rows())
                .contains(RateLimitTable.hash(second.limits.key(), Target.address(HERE)))
                .doesNotContain(RateLimitTable.hash("00", Target.address(HERE)));
        second.clock.pass(Duration.ofMinutes(1));
        second.limits.deleteExpired();
        assertThat(rows()).isEmpty();
    }

    @Test
    void aFullTableLosesTheRowsThatExpireFirst() {
        IntStream.range(0, 5).forEach(_ -> first.guesses.begin(zoe));
        String numbers = Postgres.isWanted() ? "generate_series(1, 20100) x" : "system_range(1, 20100)";
        servers.database
                .sql()
                .sql("insert into rate_limit select cast(x as varchar), cast(? as bigint) + x from " + numbers)
                .param(first.clock.millis())
                .update();

        second.limits.deleteExpired();

        assertThat(rows()).hasSize(TryCounter.MAX_TARGETS);
        assertThat(second.guesses.begin(zoe)).hasValue(60);
    }

    @Test
    void serversThatStartTogetherPrintOnePasswordAndLaterStartsKeepIt() {
        String log = FirstStartLog.during(() -> {
            servers.atOnce(4, server -> {
                server.firstInstructor.run(new DefaultApplicationArguments());
                return true;
            });
            second.firstInstructor.run(new DefaultApplicationArguments());
        });

        List<String> passwords = Pattern.compile("one-time password (\\S+)")
                .matcher(log)
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(passwords).hasSize(1);
        assertThat(log).contains("faultline password instructor");
        assertThat(first.people.names(NameScope.STAFF)).containsExactly("instructor");
        assertThat(second.accounts.signInInstructor("instructor", passwords.getFirst(), HERE))
                .isInstanceOf(SignInResult.SignedIn.class);
    }

    @Test
    void aPasswordChangeDoesNotOverwriteAResetOnAnotherServer() {
        Account before = first.people.find(first.instructor("Ines").id()).orElseThrow();
        first.actAsNobody();
        second.secrets.reset(before.person().id(), "from the operator");

        assertThat(first.secrets.replace(before, "from the old session", false, Optional.empty()))
                .isFalse();
        assertThat(first.accounts.signInInstructor("Ines", "from the operator", HERE))
                .isInstanceOf(SignInResult.SignedIn.class);
    }

    @Test
    void aTakenNameLeavesTheTransactionUsable() {
        first.accounts.enrol(CLASS, "Zoë");
        var bo = ((EnrolResult.Enrolled) first.accounts.enrol(CLASS, "Bo")).admission();

        servers.database.transactions().executeWithoutResult(_ -> {
            assertThat(second.accounts.rename(bo.person().id(), "ZOE")).isPresent();
            assertThat(second.accounts.rename(bo.person().id(), "Cy")).isEmpty();
        });

        assertThat(first.people.names(CLASS)).containsExactly("Cy", "Zoë");
    }

    @Test
    void externalNamesakesWhoArriveAtOnceAllGetAnAccount() {
        servers.atOnce(
                4,
                server -> servers.database
                        .transactions()
                        .execute(_ -> server.wiring()
                                .get(ExternalAccounts.class)
                                .create(
                                        new ExternalIdentity(
                                                "https://provider.example",
                                                Thread.currentThread().getName()),
                                        CLASS,
                                        "Ann")));

        assertThat(first.people.names(CLASS)).containsExactly("Ann", "Ann (2)", "Ann (3)", "Ann (4)");
    }

    private List<String> rows() {
        return servers.database
                .sql()
                .sql("select target_hash from rate_limit")
                .query((row, _) -> row.getString(1))
                .list();
    }
}
