package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HistoryTest {
    /// One that goes on where another one ended.
    private final History<String> history = new History<>(40, Fingerprint.EMPTY);

    @Test
    void itGivesWhatHasHappenedSinceThen() {
        add(3);
        assertThat(history.since(0)).extracting(Recorded::event).containsExactly("41", "42", "43");
        assertThat(history.since(42)).extracting(Recorded::event).containsExactly("43");
        assertThat(history.since(43)).isEmpty();
    }

    @Test
    void itKeepsTheLastEntriesInOrder() {
        add(5_000);
        long[] kept = LongStream.rangeClosed(5_041 - History.KEPT, 5_040).toArray();
        assertThat(history.since(0)).extracting(Recorded::seq).containsExactly(box(kept));
    }

    @Test
    void entriesAreRetainedUntilTheReaderHasCaughtUp() {
        add(3_000);
        history.retainFromNow();
        add(9_000);
        assertThat(history.since(3_040))
                .extracting(Recorded::seq)
                .containsExactly(box(LongStream.rangeClosed(3_041, 12_040).toArray()));

        history.retainFromNow();
        add(10);
        assertThat(history.since(0))
                .extracting(Recorded::seq)
                .containsExactly(box(
                        LongStream.rangeClosed(12_051 - History.KEPT, 12_050).toArray()));
    }

    private void add(int entries) {
        for (int i = 0; i < entries; i++) {
            history.add(SimTime.ZERO, String.valueOf(history.count() + 1), 0, 0);
        }
    }

    private static Long[] box(long[] numbers) {
        return LongStream.of(numbers).boxed().toArray(Long[]::new);
    }
}
