package io.faultline.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What has happened: a count and a fingerprint of everything, and the last [#KEPT] entries themselves. Older ones come
/// back by replay.
public final class History<E> {
    public static final int KEPT = 2_000;

    /// The length of the ring unless a reader is behind: the power of two above [#KEPT].
    private static final int USUAL_LENGTH = 2 * Integer.highestOneBit(KEPT);

    private final long begun;
    /// Entries after this one are kept, however many they are.
    private long retainedAfter = Long.MAX_VALUE;
    private long count;
    private long fingerprint;
    /// Entry `n` is in place `n` modulo the length, which is a power of two.
    private @Nullable Recorded<E>[] recent = places(16);

    History(long count, Fingerprint fingerprint) {
        this.begun = count;
        this.count = count;
        this.fingerprint = fingerprint.value();
    }

    Recorded<E> add(SimTime at, E event, long cause, int line) {
        if (count - dropped() == recent.length) {
            resize(2 * recent.length);
        }
        Recorded<E> entry = new Recorded<>(++count, at, event, cause, line);
        fingerprint =
                Fingerprint.mix(Fingerprint.mix(Fingerprint.mix(fingerprint, at.micros()), cause), Happening.of(event));
        recent[(int) count & recent.length - 1] = entry;
        return entry;
    }

    /// Keeps all entries from now until the next call, even more than [#KEPT]. A reader that must not miss any calls it
    /// each time it has caught up.
    public void retainFromNow() {
        retainedAfter = count;
        if (recent.length > USUAL_LENGTH) {
            resize(USUAL_LENGTH);
        }
    }

    /// The number of the last entry that is no longer in memory.
    private long dropped() {
        return Math.max(begun, Math.min(retainedAfter, count - KEPT));
    }

    /// Entries after `seq` that are still in memory, oldest first.
    public List<Recorded<E>> since(long seq) {
        List<Recorded<E>> found = new ArrayList<>();
        for (long n = Math.max(seq, dropped()) + 1; n <= count; n++) {
            found.add(entry(n));
        }
        return List.copyOf(found);
    }

    private Recorded<E> entry(long number) {
        return Objects.requireNonNull(recent[(int) number & recent.length - 1]);
    }

    private void resize(int length) {
        @Nullable Recorded<E>[] more = places(length);
        for (long n = dropped() + 1; n <= count; n++) {
            more[(int) n & more.length - 1] = entry(n);
        }
        recent = more;
    }

    @SuppressWarnings("unchecked")
    private static <E> @Nullable Recorded<E>[] places(int length) {
        return (@Nullable Recorded<E>[]) new Recorded<?>[length];
    }

    public long count() {
        return count;
    }

    public Fingerprint fingerprint() {
        return new Fingerprint(fingerprint);
    }
}
