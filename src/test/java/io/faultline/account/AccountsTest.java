package io.faultline.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.NameScope;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.DefaultApplicationArguments;

@Tag("database")
@Tag("long")
class AccountsTest {

    private static final NameScope CLASS = NameScope.of("class", 1);
    private static final String HERE = "10.0.0.1";

    private final AccountRoom room = new AccountRoom();
    private final Accounts accounts = room.accounts;

    @AfterEach
    void nobodyStaysSignedIn() {
        room.actAsNobody();
    }

    @Test
    void aLearnerComesBackWithNameAndKeyHoweverTyped() {
        var zoe = enrol("Zoë");
        var key = zoe.key().printed().toUpperCase().replace('-', ' ');
        assertThat(accounts.signInLearner(CLASS, " zoe ", key, HERE))
                .isInstanceOfSatisfying(
                        SignInResult.SignedIn.class,
                        in -> assertThat(in.admission().person())
                                .isEqualTo(zoe.admission().person()));
    }

    @Test
    void aNameIsTakenInItsClassOnlyAndWhateverItsAccents() {
        enrol("Zoë");
        assertThat(accounts.enrol(CLASS, "ZOE")).isInstanceOf(EnrolResult.NameTaken.class);
        assertThat(accounts.enrol(NameScope.of("class", 2), "ZOE")).isInstanceOf(EnrolResult.Enrolled.class);
    }

    @Test
    void aKeyOpensNoOtherClass() {
        var zoe = enrol("Zoë");
        assertThat(accounts.signInLearner(
                        NameScope.of("class", 2), "Zoë", zoe.key().printed(), HERE))
                .isEqualTo(new SignInResult.WrongNameOrSecret());
    }

    @Test
    void noSecretIsKeptInTheDatabase() {
        var zoe = enrol("Zoë");
        var row = room.database
                .sql()
                .sql("select * from person")
                .query()
                .singleRow()
                .toString();
        assertThat(row).contains("Zoë").doesNotContain(zoe.key().words());
    }

    @Test
    void guessingIsSlowedAndTheRightKeyWaitsToo() {
        var zoe = enrol("Zoë");
        guess("Zoë", 5);
        assertThat(signIn("Zoë", zoe.key().printed())).isEqualTo(new SignInResult.TooSoon(60));
        room.clock.pass(Duration.ofMinutes(1));
        assertThat(signIn("Zoë", zoe.key().printed())).isInstanceOf(SignInResult.SignedIn.class);
    }

    @Test
    void errorsOfOthersAtOneAddressShutNobodyOutOfAClass() {
        var learners =
                IntStream.range(0, 30).mapToObj(i -> enrol("Learner " + i)).toList();
        enrol("Clumsy");
        for (int minute = 0; minute < 68; minute++) {
            guess("Clumsy", 1);
            guess("Clumzy", 1);
            room.clock.pass(Duration.ofMinutes(1));
        }
        assertThat(learners)
                .allSatisfy(learner -> assertThat(signIn(
                                learner.admission().person().name(),
                                learner.key().printed()))
                        .isInstanceOf(SignInResult.SignedIn.class));
    }

    @Test
    void thousandsOfNamesThatNobodyHasShutNobodyOutEither() {
        var zoe = enrol("Zoë");
        for (int i = 0; i < 2_100; i++) {
            guess("Nobody " + i, 1);
        }
        assertThat(signIn("Zoë", zoe.key().printed())).isInstanceOf(SignInResult.SignedIn.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1970-01-01T00:00:00Z", "2099-01-01T00:00:00Z"})
    void aClockThatIsSetHarmsNobodyAndHelpsNobody(String set) {
        var zoe = enrol("Zoë");
        guess("Zoë", 5);
        room.clock.set(Instant.parse(set));
        assertThat(signIn("Zoë", zoe.key().printed())).isEqualTo(new SignInResult.TooSoon(60));
        room.clock.pass(Duration.ofMinutes(1));
        assertThat(signIn("Zoë", zoe.key().printed())).isInstanceOf(SignInResult.SignedIn.class);
    }

    @Test
    void anUnknownNameReadsLikeAWrongKey() {
        assertThat(signIn("Nobody", "amber lake north violin")).isEqualTo(new SignInResult.WrongNameOrSecret());
    }

    @Test
    void aKeyWithThreeWordsIsNoGuess() {
        for (int i = 0; i < 10; i++) {
            assertThat(signIn("Zoë", "amber lake north")).isInstanceOf(SignInResult.Unreadable.class);
        }
    }

    @Test
    void anInstructorGetsNoSignInCode() {
        var instructor = room.instructor("Ines");
        var codes = room.wiring().get(RosterAccounts.class);
        assertThatThrownBy(() -> codes.issueCode(instructor.id())).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aOneTimePasswordMustBeReplacedAndThenDies() {
        var oneTime = startAndReadPassword();
        assertThat(oneTime).matches("[a-z2-9]{4}-[a-z2-9]{4}-[a-z2-9]{4}");
        var admission = ((SignInResult.SignedIn) accounts.signInInstructor("Instructor", oneTime, HERE)).admission();
        assertThat(admission.mustChangePassword()).isTrue();
        room.actAs(admission);

        assertThat(accounts.changePassword(oneTime, "short", HERE)).isInstanceOf(PasswordResult.BadPassword.class);
        assertThat(accounts.changePassword(oneTime, oneTime, HERE)).isInstanceOf(PasswordResult.BadPassword.class);
        assertThat(accounts.changePassword("no", "four plain words here", HERE))
                .isInstanceOf(PasswordResult.WrongCurrent.class);
        assertThat(accounts.changePassword(oneTime, "four plain words here", HERE))
                .isInstanceOfSatisfying(
                        PasswordResult.Changed.class,
                        changed -> assertThat(changed.admission().mustChangePassword())
                                .isFalse());

        assertThat(accounts.signInInstructor("instructor", oneTime, HERE))
                .isEqualTo(new SignInResult.WrongNameOrSecret());
        assertThat(accounts.signInInstructor("instructor", "four plain words here", HERE))
                .isInstanceOf(SignInResult.SignedIn.class);
    }

    @Test
    void untilItIsReplacedEachStartDrawsANewOneTimePassword() {
        var first = startAndReadPassword();
        var second = startAndReadPassword();
        assertThat(accounts.signInInstructor("instructor", first, HERE))
                .isEqualTo(new SignInResult.WrongNameOrSecret());
        assertThat(accounts.signInInstructor("instructor", second, HERE)).isInstanceOf(SignInResult.SignedIn.class);
    }

    @Test
    void aPasswordFromTheCommandLineSurvivesTheNextStart() {
        startAndReadPassword();
        var reset = new LostPassword(room.people, room.secrets, room.guesses, room.random);
        var printed = reset.replace("instructor").orElseThrow();

        assertThat(startAndReadPassword()).contains("faultline password").doesNotContain(printed);
        assertThat(accounts.signInInstructor("instructor", printed, HERE)).isInstanceOf(SignInResult.SignedIn.class);
    }

    @Test
    void aPasswordTooLongForBcryptIsWrongAndNotAnError() {
        startAndReadPassword();
        assertThat(accounts.signInInstructor("instructor", "é".repeat(1000), HERE))
                .isEqualTo(new SignInResult.WrongNameOrSecret());
    }

    private EnrolResult.Enrolled enrol(String name) {
        return (EnrolResult.Enrolled) accounts.enrol(CLASS, name);
    }

    private void guess(String name, int times) {
        for (int i = 0; i < times; i++) {
            assertThat(signIn(name, "amber lake north violin")).isEqualTo(new SignInResult.WrongNameOrSecret());
        }
    }

    private SignInResult signIn(String name, String key) {
        return accounts.signInLearner(CLASS, name, key, HERE);
    }

    private String startAndReadPassword() {
        return FirstStartLog.during(() -> room.firstInstructor.run(new DefaultApplicationArguments()))
                .replaceAll("(?s).*one-time password ", "");
    }
}
