package io.faultline.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.Guesses.Target;
import io.faultline.account.person.NameScope;
import java.time.Duration;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class GuessesTest {

    private final AccountRoom room = new AccountRoom();
    private final TestClock clock = room.clock;
    private final Guesses guesses = room.guesses;
    private final Target zoe = Target.account(NameScope.of("class", 1), "zoe");
    private final Target hall = Target.address("10.0.0.1");

    @Test
    void fiveWrongTriesAreFreeAndThenOneAMinute() {
        fail(zoe, 5);
        assertThat(guesses.begin(zoe)).hasValue(60);
        clock.pass(Duration.ofSeconds(59));
        assertThat(guesses.begin(zoe)).hasValue(1);
        clock.pass(Duration.ofSeconds(1));
        fail(zoe, 1);
        assertThat(guesses.begin(zoe)).hasValue(60);
    }

    @Test
    void whoeverGuessesAllDayTries1445KeysOfAnAccount() {
        assertThat(triesInADay(zoe)).isEqualTo(1_445);
    }

    @Test
    void whoeverGuessesAllDayTries10640CodesFromAnAddress() {
        assertThat(triesInADay(hall)).isEqualTo(10_640);
    }

    @Test
    void aTryMadeTooSoonDoesNotLengthenTheWait() {
        fail(zoe, 5);
        for (int i = 0; i < 100; i++) {
            assertThat(guesses.begin(zoe)).isEqualTo(OptionalInt.of(60));
        }
    }

    @Test
    void aRightTryWipesTheSlateOfAnAccount() {
        fail(zoe, 4);
        fail(zoe, 1);
        guesses.right(zoe);
        fail(zoe, 5);
        assertThat(guesses.begin(zoe)).isPresent();
    }

    @Test
    void oneRightTryBuysAnAddressNoWrongOnes() {
        fail(hall, 1_999);
        fail(hall, 1);
        guesses.right(hall);
        fail(hall, 1);
        assertThat(guesses.begin(hall)).isPresent();
    }

    @Test
    void evenAtAnAddressWithoutTriesAWholeClassWithTheRightCodeComesIn() {
        fail(hall, 2_000);
        clock.pass(Duration.ofSeconds(10));
        for (int learner = 0; learner < 30; learner++) {
            assertThat(guesses.begin(hall)).isEmpty();
            guesses.right(hall);
        }
    }

    @Test
    void wrongTriesSurviveARestartAndRightOnesAreNeverWritten() {
        fail(hall, 1);
        guesses.right(hall);
        fail(zoe, 5);
        guesses.counter().save();
        assertThat(room.limits.readAll()).hasSize(1);

        var restarted = new AccountRoom(room.database);
        restarted.clock.pass(Duration.ofSeconds(20));
        assertThat(restarted.guesses.begin(zoe)).hasValue(40);

        restarted.guesses.right(zoe);
        restarted.guesses.counter().save();
        assertThat(room.limits.readAll()).isEmpty();
    }

    private int triesInADay(Target target) {
        int tries = 0;
        var day = Duration.ofDays(1);
        for (var at = Duration.ZERO; at.compareTo(day) <= 0; ) {
            var wait = guesses.begin(target);
            if (wait.isEmpty()) {
                tries++;
            } else {
                at = at.plusSeconds(wait.getAsInt());
                clock.pass(Duration.ofSeconds(wait.getAsInt()));
            }
        }
        return tries;
    }

    private void fail(Target target, int times) {
        for (int i = 0; i < times; i++) {
            assertThat(guesses.begin(target)).isEmpty();
        }
    }
}
