package io.faultline.ui.lab.pane;

import io.faultline.eventlog.Level;
import io.faultline.fabric.event.Event;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.guidance.NotableTimers;
import io.faultline.ui.fabric.text.DisplayNames;
import io.faultline.ui.fabric.text.EventLine;
import io.faultline.ui.fabric.text.EventLines;
import io.faultline.workbench.model.Stretch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The log of an attempt: what happened since the last upgrade that led it elsewhere, and before that what was shown
/// then, as it was kept.
public final class AttemptLog {
    private final SimTime from;
    private final List<EventLine> kept;
    private boolean routine;

    /// @param stretches of the attempt but the first, in order
    public AttemptLog(List<Stretch> stretches) {
        this.from = stretches.isEmpty() ? SimTime.ZERO : stretches.getLast().leftAt();
        List<EventLine> lines = new ArrayList<>();
        SimTime before = SimTime.ZERO;
        for (Stretch stretch : stretches) {
            for (List<String> row : stretch.before().log()) {
                SimTime at = time(row.getFirst());
                if (before.equals(SimTime.ZERO) || at.isAfter(before)) {
                    lines.add(line(-1L - lines.size(), at, row));
                }
            }
            before = stretch.leftAt();
        }
        this.kept = List.copyOf(lines.reversed());
    }

    boolean showsRoutine() {
        return routine;
    }

    /// Whether cycles of Hyper-V Replica are among its lines.
    void showRoutine(boolean are) {
        routine = are;
    }

    /// The newest first. Lines that were kept have numbers below zero, and nobody can say why they came.
    public List<EventLine> newest(Glance glance, int most) {
        List<Recorded<Event>> last = glance.events().reversed().stream()
                .filter(entry -> kept.isEmpty() || entry.at().isAfter(from))
                .filter(entry -> routine || !NotableTimers.isRoutine(entry.event()))
                .limit(most)
                .toList()
                .reversed();
        DisplayNames names = DisplayNames.of(glance.view().state());
        return Stream.concat(EventLines.of(last, glance.given(), names).stream(), kept.stream())
                .limit(most)
                .toList();
    }

    private static EventLine line(long number, SimTime at, List<String> row) {
        String name = row.get(1);
        String said = row.get(2);
        boolean listed = said.startsWith(name + "[") && said.endsWith("]");
        String what = listed ? said.substring(name.length() + 1, said.length() - 1) : said;
        return new EventLine(number, Level.INFORMATION, at.micros(), "", words(name) + ": " + what.replace('=', ' '));
    }

    /// `LiveMigrationStarted` as “Live migration started”.
    private static String words(String name) {
        String apart = name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
        return apart.isEmpty() ? "" : Character.toUpperCase(apart.charAt(0)) + apart.substring(1);
    }

    /// As [SimTime] prints.
    private static SimTime time(String text) {
        String[] parts = text.split("[:.]");
        long seconds = Long.parseLong(parts[0]) * 3600 + Long.parseLong(parts[1]) * 60 + Long.parseLong(parts[2]);
        return new SimTime(seconds * 1_000_000 + Long.parseLong(parts[3]));
    }
}
