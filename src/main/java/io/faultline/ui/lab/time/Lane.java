package io.faultline.ui.lab.time;

import io.faultline.lab.view.DowntimeLog;
import io.faultline.ui.fabric.view.SegmentView;
import io.faultline.ui.fabric.view.SegmentView.Look;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What one thing has been, stretch after stretch; the last one is open.
final class Lane {
    private static final int KEPT = 60;

    /// @param beforehand began before anything is known of it
    private record Stretch(long from, Look look, @Nullable String label, boolean beforehand) {}

    private final List<Stretch> stretches = new ArrayList<>();
    private long lively = -1;
    private long replacedAt = -1;

    static Lane from(long at, Look look, @Nullable String label) {
        Lane lane = new Lane();
        lane.stretches.add(new Stretch(at, look, label, true));
        return lane;
    }

    /// From now on it is something else. Twice the same is one stretch.
    void becomes(long at, Look look, @Nullable String label) {
        lively = at;
        Stretch last = stretches.getLast();
        if (last.look == look && Objects.equals(last.label, label)) {
            return;
        }
        if (last.from == at) {
            stretches.removeLast();
        }
        Stretch next = new Stretch(at, look, label, false);
        if (stretches.isEmpty() || !sameAs(stretches.getLast(), next)) {
            stretches.add(next);
        }
        if (stretches.size() > KEPT) {
            stretches.removeFirst();
        }
    }

    /// Ends the outage of a VM whose replica has taken over.
    void replaced(long at, String label) {
        replacedAt = at;
        becomes(at, Look.OFF, label);
    }

    /// What it was from the beginning turns out only now.
    void was(Look look, @Nullable String label) {
        Stretch first = stretches.getFirst();
        if (first.beforehand && stretches.size() == 1) {
            stretches.set(0, new Stretch(first.from, look, label, true));
        }
    }

    void relabel(String wrong, String right) {
        stretches.replaceAll(
                one -> wrong.equals(one.label) ? new Stretch(one.from, one.look, right, one.beforehand) : one);
    }

    private static boolean sameAs(Stretch one, Stretch other) {
        return one.look == other.look && Objects.equals(one.label, other.label);
    }

    Look look() {
        return stretches.getLast().look;
    }

    boolean hasLabel(String label) {
        return label.equals(stretches.getLast().label);
    }

    /// When something last happened to it; -1 for never.
    long lively() {
        return lively;
    }

    /// Returns the segments that end after a time. The last one of each outage says how long that was.
    List<SegmentView> segments(long from, DowntimeLog outages) {
        List<Stretch> shown = withWholeOutages();
        List<SegmentView> views = new ArrayList<>();
        boolean down = false;
        for (int i = 0; i < shown.size(); i++) {
            Stretch one = shown.get(i);
            down = !endsOutage(one) && (down || one.look == Look.AWAY || (i > 0 && isOnline(shown.get(i - 1))));
            if (i + 1 == shown.size()) {
                views.add(SegmentView.open(one.from, one.look, one.label));
            } else if (shown.get(i + 1).from > from) {
                Stretch next = shown.get(i + 1);
                SegmentView past = SegmentView.past(one.from, next.from, one.look, one.label);
                views.add(
                        (down && endsOutage(next) ? outages.endingAt(next.from) : Optional.<DowntimeLog.Period>empty())
                                .map(outage -> past.withDowntime(Units.elapsed(outage.micros() / 1e6)))
                                .orElse(past));
            }
        }
        return views;
    }

    /// Extends each outage of a VM over the boot that follows it, because the VM is down until its guest responds.
    private List<Stretch> withWholeOutages() {
        List<Stretch> merged = new ArrayList<>();
        for (Stretch next : stretches) {
            boolean continues =
                    !merged.isEmpty() && isOutage(merged.getLast()) && (next.look == Look.BOOT || isOutage(next));
            if (!continues) {
                merged.add(next);
            }
        }
        return merged;
    }

    private static boolean isOnline(Stretch stretch) {
        return stretch.look == Look.RUN || stretch.look == Look.MOVING;
    }

    private boolean endsOutage(Stretch stretch) {
        return isOnline(stretch) || (stretch.look == Look.OFF && stretch.from == replacedAt);
    }

    private static boolean isOutage(Stretch stretch) {
        return stretch.look == Look.AWAY && stretch.label == null;
    }
}
