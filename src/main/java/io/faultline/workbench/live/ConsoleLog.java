package io.faultline.workbench.live;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// What was typed in one attempt. An entry is shown once it and all earlier entries have been committed.
public final class ConsoleLog {
    public static final int KEPT = 200;
    /// Characters kept for pages that open later.
    static final long KEPT_CHARACTERS = 100_000;
    /// Characters kept while they have not been sent, as when nobody watches a running script.
    private static final long UNSENT_CHARACTERS = 5_000_000;

    private static final Optional<Outcome> DISCARDED =
            Optional.of(new Outcome.Told("The output was too large to keep. Run the command again to see it."));

    /// An entry with its size, which takes a while to compute.
    private record Sized(ConsoleEntry entry, long characters) {
        Sized(ConsoleEntry entry) {
            this(entry, entry.characters());
        }
    }

    private final List<Sized> entries = new ArrayList<>();
    /// The numbers of the entries whose writes wait for a commit.
    private final TreeSet<Long> unsaved = new TreeSet<>();

    private long number;
    private long newestReady;
    private long committed;
    private long characters;

    public ConsoleLog(List<ConsoleEntry> before) {
        before.forEach(this::append);
        number = before.isEmpty() ? 0 : before.getLast().number();
        committed = number;
    }

    public ConsoleEntry add(SimTime at, String typed, Outcome outcome) {
        ConsoleEntry entry = new ConsoleEntry(++number, at, typed, Optional.of(outcome));
        trim(UNSENT_CHARACTERS, number);
        append(entry);
        if (entries.size() > KEPT) {
            characters -= entries.remove(oldestDispensable()).characters();
        }
        return entry;
    }

    /// Adds a stored entry under the next number, and shows it at once.
    void addWithoutOutput(ConsoleEntry stored) {
        append(new ConsoleEntry(++number, stored.at(), stored.typed(), Optional.empty()));
        committed = number;
        if (entries.size() > KEPT) {
            characters -= entries.removeFirst().characters();
        }
    }

    /// Returns the index of the entry to drop. Script steps without output go first, so that a long loop does not
    /// displace the earlier commands.
    private int oldestDispensable() {
        for (int i = 0; i < entries.size() - 1; i++) {
            ConsoleEntry entry = entries.get(i).entry();
            if (entry.typed().isEmpty()
                    && entry.outcome().orElse(null) instanceof Outcome.Accepted accepted
                    && accepted.refusals().isEmpty()) {
                return i;
            }
        }
        return 0;
    }

    /// Withholds an entry and all later ones until [#committed] is called for it.
    void awaitCommit(long entry) {
        unsaved.add(entry);
    }

    void committed(long entry) {
        unsaved.remove(entry);
        newestReady = Math.max(newestReady, entry);
        committed = Math.max(committed, unsaved.isEmpty() ? newestReady : Math.min(newestReady, unsaved.first() - 1));
    }

    long lastNumber() {
        return number;
    }

    List<ConsoleEntry> all() {
        return entries.stream().map(Sized::entry).toList();
    }

    boolean hasUncommitted() {
        return committed < number;
    }

    long shown() {
        return committed;
    }

    List<ConsoleEntry> since(long shown) {
        return entries.stream()
                .map(Sized::entry)
                .filter(entry -> entry.number() > shown && entry.number() <= committed)
                .toList();
    }

    /// Every watcher has received the committed entries, so large ones need not be kept.
    void sent() {
        trim(KEPT_CHARACTERS, committed);
    }

    private void append(ConsoleEntry entry) {
        Sized sized = new Sized(entry);
        entries.add(sized);
        characters += sized.characters();
    }

    /// Discards outputs that are too large on their own, then the oldest entries, up to the entry numbered `last`.
    private void trim(long limit, long last) {
        for (int i = 0; i < entries.size() && characters > limit; i++) {
            Sized sized = entries.get(i);
            ConsoleEntry entry = sized.entry();
            if (entry.number() <= last && sized.characters() - entry.typed().length() > limit / 2) {
                entries.set(i, new Sized(new ConsoleEntry(entry.number(), entry.at(), entry.typed(), DISCARDED)));
                characters += entries.get(i).characters() - sized.characters();
            }
        }
        long old = characters <= limit
                ? 0
                : entries.stream()
                        .filter(sized -> sized.entry().number() <= last)
                        .mapToLong(Sized::characters)
                        .sum();
        while (old > limit) {
            long removed = entries.removeFirst().characters();
            old -= removed;
            characters -= removed;
        }
    }
}
