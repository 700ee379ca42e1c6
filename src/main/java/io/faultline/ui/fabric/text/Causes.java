package io.faultline.ui.fabric.text;

import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.UpdatingEvent;
import io.faultline.kernel.Recorded;
import io.faultline.workbench.model.CommandLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// The history, asked for reasons.
public final class Causes {
    /// At the root of what a fault of the lab brought about.
    static final String BY_LAB = "caused by the lab scenario";

    private final List<Recorded<Event>> events;
    private final SortedMap<Integer, CommandLine> given;
    private final DisplayNames names;
    private final Map<Long, Optional<Recorded<Event>>> causeBySeq = new HashMap<>();

    /// @param events in the order of their numbers
    public Causes(List<Recorded<Event>> events, SortedMap<Integer, CommandLine> given) {
        this(events, given, DisplayNames.NONE);
    }

    public Causes(List<Recorded<Event>> events, SortedMap<Integer, CommandLine> given, DisplayNames names) {
        this.names = names;
        this.events = events;
        this.given = given;
    }

    /// What happened and why, in words.
    ///
    /// @param line the command at the root when it led here directly; shown in fixed type
    public record Step(Recorded<Event> entry, String what, String because, Optional<String> line) {}

    /// What set off the operation of an event. Events with an equal origin have one cause.
    ///
    /// @param event the sequence number of the cause; 0 for a command; negative and unique if nothing is known
    /// @param line  the number of the command, or 0
    public record Origin(long event, int line) {}

    public Step step(Recorded<Event> entry) {
        String what = switch (entry.event()) {
            case ReplicationEvent.ReplicationSendFailed e -> names.withVmTitles(ReplicationWords.summary(e));
            case ReplicationEvent.ReplicationFailed e -> names.withVmTitles(ReplicationWords.summary(e));
            case UpdatingEvent.NodeUpdateRetried e -> e.node() + " will be retried";
            case UpdatingEvent.NodeUpdateFailed e -> e.node() + " could not be updated";
            default -> EventWords.of(entry.event(), names);
        };
        Recorded<Event> first = firstPhase(entry);
        Optional<String> reason = reason(entry);
        Optional<Recorded<Event>> cause = cause(first);
        Optional<CommandLine> command = commandOf(first);
        if (reason.isEmpty() && command.isPresent()) {
            return command.get().byLab()
                    ? new Step(entry, what, BY_LAB, Optional.empty())
                    : new Step(entry, what, ran(command.get()), command.map(CommandLine::quoted));
        }
        String because = reason.or(() -> cause.map(found -> "because " + CauseWords.of(found.event(), names)))
                .or(() -> reason(first))
                .orElse("");
        return new Step(entry, what, because, Optional.empty());
    }

    private static String ran(CommandLine command) {
        if (command.prepared()) {
            return "because the rehearsal was prepared with";
        }
        return command.task()
                .map(task -> "because the task " + task + " ran")
                .orElse(command.typed().isEmpty() ? "because you ran the equivalent of" : "because you ran");
    }

    private Optional<String> reason(Recorded<Event> entry) {
        return EventReasons.of(entry, cause(entry)).map(names::withVmTitles);
    }

    /// Returns whether an event is explained by a rule or a setting instead of by its origin.
    public boolean hasOwnReason(Recorded<Event> entry) {
        return EventReasons.of(entry, cause(entry)).isPresent();
    }

    public Origin origin(Recorded<Event> entry) {
        Recorded<Event> first = firstPhase(entry);
        return cause(first)
                .map(cause -> new Origin(cause.seq(), 0))
                .or(() -> commandOf(first).map(command -> new Origin(0, command.number())))
                .orElseGet(() -> new Origin(-first.seq(), 0));
    }

    private Optional<CommandLine> commandOf(Recorded<Event> entry) {
        return entry.cause() == 0 && cause(entry).isEmpty()
                ? Optional.ofNullable(given.get(entry.line()))
                : Optional.empty();
    }

    private Recorded<Event> firstPhase(Recorded<Event> entry) {
        return cause(entry)
                .filter(cause -> Operation.restates(cause.event(), entry.event()))
                .map(this::firstPhase)
                .orElse(entry);
    }

    /// Returns the [#chain] without the phases that would only repeat the cause of the event before them.
    public List<Recorded<Event>> explanation(Recorded<Event> entry) {
        List<Recorded<Event>> steps = new ArrayList<>();
        Optional<Recorded<Event>> next = Optional.of(entry);
        while (next.isPresent()) {
            Recorded<Event> at = next.get();
            steps.add(at);
            next = cause(hasOwnReason(at) ? at : firstPhase(at));
        }
        return steps;
    }

    /// From an event back to what began it, the event itself first.
    public List<Recorded<Event>> chain(Recorded<Event> entry) {
        List<Recorded<Event>> chain = new ArrayList<>();
        for (Optional<Recorded<Event>> at = Optional.of(entry); at.isPresent(); at = cause(at.get())) {
            chain.add(at.get());
        }
        return chain;
    }

    public Optional<Recorded<Event>> event(long seq) {
        int at = from(seq);
        return at < events.size() && events.get(at).seq() == seq ? Optional.of(events.get(at)) : Optional.empty();
    }

    /// Where the events begin that have this number or a later one.
    private int from(long seq) {
        int low = 0;
        int high = events.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (events.get(middle).seq() < seq) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// The nearest step of the same phenomenon since what set it off, else what set it off.
    private Optional<Recorded<Event>> cause(Recorded<Event> entry) {
        return causeBySeq.computeIfAbsent(
                entry.seq(),
                seq -> Initiators.find(entry, events.subList(0, from(seq))).or(() -> predecessor(entry)));
    }

    private Optional<Recorded<Event>> predecessor(Recorded<Event> entry) {
        return events.subList(from(entry.cause() + 1), from(entry.seq())).reversed().stream()
                .filter(before -> CauseCorrections.isDirectCause(before, entry)
                        || (before.line() == entry.line() && Steps.follows(before.event(), entry.event())))
                .findFirst()
                .or(() -> trigger(entry));
    }

    /// Returns the recorded cause, unless that event merely came before this one.
    private Optional<Recorded<Event>> trigger(Recorded<Event> entry) {
        Optional<Recorded<Event>> cause = event(entry.cause());
        while (cause.isPresent() && CauseCorrections.isSideEffect(cause.get(), entry)) {
            cause = event(cause.get().cause());
        }
        return cause.filter(found -> !CauseCorrections.onlyScheduled(found, entry))
                .map(found -> CauseCorrections.ownFailure(found, entry, events.subList(0, from(entry.seq()))));
    }
}
