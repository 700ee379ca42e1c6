package io.faultline.grading;

import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.lab.EventPattern;
import io.faultline.lab.Expression;
import io.faultline.lab.Past;
import io.faultline.lab.Scene;
import io.faultline.lab.view.EventFields;
import io.faultline.lab.view.GuestInterrupted;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// An instant with the state that it led to, and mostly one entry of the history. The lab view is made once,
/// and only if a check looks at it.
final class Moment {

    private final SimTime at;
    private final FabricState state;
    private final LabViewCache views;
    private final LocalTime startsAt;
    private final @Nullable Recorded<Event> entry;
    private final boolean byLearner;

    private final List<Fact> facts = new ArrayList<>();
    private boolean repeats;

    private Moment(
            SimTime at,
            FabricState state,
            LabViewCache views,
            LocalTime startsAt,
            @Nullable Recorded<Event> entry,
            List<GuestInterrupted> interrupted,
            boolean byLearner) {
        this.at = at;
        this.state = state;
        this.views = views;
        this.startsAt = startsAt;
        this.entry = entry;

        this.byLearner = byLearner;
        if (entry != null) {
            facts.add(new Fact(entry.event().name(), entry.event()));
        }
        interrupted.forEach(guest -> facts.add(new Fact(GuestInterrupted.NAME, guest)));
    }

    /// @param before   the state before the entry; that of its own instant for all but the first entry of it
    /// @param startsAt what the clocks on the wall show at time zero
    static Moment of(
            Recorded<Event> entry,
            FabricState before,
            FabricState after,
            LabViewCache views,
            LocalTime startsAt,
            boolean byLearner) {
        List<GuestInterrupted> interrupted =
                Guests.interrupted(before, after, entry.event().name());
        return new Moment(entry.at(), after, views, startsAt, entry, interrupted, byLearner);
    }

    /// All entries of one instant lead to the same state: what was worked out for the one before serves this one too.
    Moment after(@Nullable Moment before) {
        if (before != null && before.state == state && before.at.equals(at)) {
            repeats = true;
        }
        return this;
    }

    /// The fabric and the time are those of the entry before.
    boolean repeats() {
        return repeats;
    }

    /// Nothing happened but that time passed, or that somebody said something.
    static Moment quiet(SimTime at, FabricState state, LabViewCache views) {
        return new Moment(at, state, views, LocalTime.MIDNIGHT, null, List.of(), false);
    }

    SimTime at() {
        return at;
    }

    FabricState state() {
        return state;
    }

    /// A line that the learner gave stands at the root of the entry's chain of causes.
    boolean byLearner() {
        return byLearner;
    }

    boolean isRefusal() {
        return entry != null && entry.event() instanceof Event.CommandRefused;
    }

    /// Number of the line at the root of the entry's chain of causes; 0 without one.
    int line() {
        return entry == null ? 0 : entry.line();
    }

    /// Returns whether the entry follows from the given line or an earlier one.
    boolean followsFromLineUpTo(int last) {
        return line() > 0 && line() <= last;
    }

    /// Returns whether an expression names the entry's event, as in `happened('NodeDown')`.
    boolean isNamedIn(Expression expression) {
        for (Fact fact : facts) {
            if (expression.quotes(fact.name)) {
                return true;
            }
        }
        return false;
    }

    /// Returns the same instant with another state and without the entry.
    Moment quietIn(FabricState other) {
        return quiet(at, other, views);
    }

    /// Passes on the name of each event of this moment, with the VMs and hosts that it is about.
    void forEachEvent(BiConsumer<String, List<String>> action) {
        for (Fact fact : facts) {
            if (fact.subjects == null) {
                fact.subjects = EventFields.subjects(fact.event);
            }
            action.accept(fact.name, fact.subjects);
        }
    }

    /// Whether any pattern matches the entry, or what it did to a guest.
    boolean matches(List<EventPattern> any) {
        return match(any).isPresent();
    }

    private Optional<Fact> match(List<EventPattern> any) {
        for (EventPattern pattern : any) {
            for (Fact fact : facts) {
                if (pattern.matches(fact.name, fact::told)) {
                    return Optional.of(fact);
                }
            }
        }
        return Optional.empty();
    }

    /// Something that patterns look for.
    private final class Fact {
        private final String name;
        private final Object event;
        private @Nullable Scene told;
        private @Nullable List<String> subjects;

        Fact(String name, Object event) {
            this.name = name;
            this.event = event;
        }

        private Scene told() {
            Scene made = told == null ? EventPattern.scene(event, byLearner, views.variant()) : told;
            told = made;
            return made;
        }
    }

    /// The fabric, and what a step has seen.
    Scene here(Past past) {
        return new Scene(values(), past);
    }

    /// Returns the values of the lab view and of the variant by name. Callers must not change them.
    Map<String, Object> values() {
        return views.values(state, at);
    }

    /// The fabric, and as `seen` what one of these patterns matches.
    Scene seen(Past past, List<EventPattern> any) {
        return match(any).map(fact -> seen(past, fact)).orElseGet(() -> here(past));
    }

    private Scene seen(Past past, Fact fact) {
        Map<String, Object> values = new TreeMap<>();
        EventFields.of(fact.event).forEach((field, value) -> values.put("seen." + field, value));
        values.put("seen.event", fact.name);
        if (fact.event instanceof GuestInterrupted guest) {
            Guests.explainDrain(state, guest.vm()).ifPresent(reason -> values.put("seen.reason", reason));
        }
        values.put("seen.at", clock());
        return here(past).with(values);
    }

    /// `10:44:52`, as the clock of the bench shows it.
    String clock() {
        LocalTime time = startsAt.plusSeconds(at.micros() / 1_000_000);
        return String.format(Locale.ROOT, "%02d:%02d:%02d", time.getHour(), time.getMinute(), time.getSecond());
    }
}
