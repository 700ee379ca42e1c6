package io.faultline.ui.lab.pane;

import io.faultline.fabric.event.Event;
import io.faultline.kernel.Recorded;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.CommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What a screen knows at one moment: the newest view, and what the views before it brought.
///
/// @param view   the newest
/// @param events at most [#KEPT], oldest first
/// @param given  commands by the numbers that events name as their line
public record Glance(BenchView view, List<Recorded<Event>> events, SortedMap<Integer, CommandLine> given) {
    public static final int KEPT = 2_000;

    /// Adds a view to what was known; a full view replaces it.
    public static Glance after(@Nullable Glance before, BenchView view) {
        if (before != null
                && !view.full()
                && view.newEvents().isEmpty()
                && view.newCommands().isEmpty()) {
            return new Glance(view, before.events, before.given);
        }
        List<Recorded<Event>> events = new ArrayList<>();
        SortedMap<Integer, CommandLine> given = new TreeMap<>();
        if (before != null && !view.full()) {
            events.addAll(before.events);
            given.putAll(before.given);
        }
        events.addAll(view.newEvents());
        view.newCommands().forEach(line -> given.put(line.number(), line));
        int surplus = Math.max(0, events.size() - KEPT);
        return new Glance(view, List.copyOf(events.subList(surplus, events.size())), given);
    }

    /// Marks the commands up to a number as prepared, except those that were typed in a try that branched off earlier.
    public Glance withPrepared(int last) {
        if (view.newCommands().isEmpty() || view.newCommands().getFirst().number() > last) {
            return this;
        }
        SortedMap<Integer, CommandLine> marked = new TreeMap<>(given);
        marked.headMap(last + 1).replaceAll((_, line) -> line.typed().isEmpty() ? line.asPrepared() : line);
        return new Glance(view, events, marked);
    }

    /// Whether nothing but time has passed since another glance, and what flows has flowed.
    public boolean isOnlyLaterThan(Glance before) {
        return view.newConsole().isEmpty() && isSameExceptForTimeAndConsole(before);
    }

    /// Returns whether the cluster and the grades are unchanged, as they are after a query or a refused command.
    public boolean isSameExceptForTimeAndConsole(Glance before) {
        BenchView was = before.view;
        return events == before.events
                && view.state() == was.state()
                && view.sheet().equals(was.sheet())
                && view.pace().equals(was.pace())
                && view.notices().equals(was.notices());
    }
}
