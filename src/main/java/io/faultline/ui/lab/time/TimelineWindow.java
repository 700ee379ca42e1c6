package io.faultline.ui.lab.time;

import io.faultline.lab.view.DowntimeLog;
import io.faultline.ui.fabric.view.SegmentView;
import io.faultline.ui.fabric.view.SegmentView.Look;
import io.faultline.ui.lab.pane.Decision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// The period that the timeline shows, in microseconds: the latest series of events, with their forecast.
///
/// While nothing happens the window stays where it is, so the present can be past its end.
record TimelineWindow(long from, long to) {
    private static final long SECOND = 1_000_000;

    /// Time alone changes the window only at multiples of this.
    static final long STEP = 15 * SECOND;

    private static final long ROUNDING = 5 * SECOND;
    private static final long MIN_LENGTH = 30 * SECOND;
    private static final long IDLE_LENGTH = 120 * SECOND;

    /// A pause ends a series if it is longer than this, and longer than all that follows it.
    private static final long MIN_PAUSE = 60 * SECOND;

    /// The limit for the past, and again for the forecast.
    private static final long MAX_REACH = 900 * SECOND;

    private static final Set<Look> IN_PROGRESS = Set.of(Look.SILENT, Look.ISOLATED, Look.MOVING, Look.AWAY, Look.BOOT);

    private record Activity(long start, long end) {}

    static TimelineWindow fit(LaneBook book, Forecast forecast, List<Decision> decisions, long now) {
        long stepEnd = (now / STEP + 1) * STEP;
        List<Activity> activities = past(book, stepEnd);
        forecastTimes(forecast)
                .filter(at -> at <= stepEnd + MAX_REACH)
                .max(Long::compare)
                .ifPresent(at -> activities.add(new Activity(stepEnd - STEP, Math.max(at, stepEnd - STEP))));
        // Answering a question about a failover must not move the failover out of sight.
        if (activities.isEmpty()) {
            CheckMarks.of(decisions).values().forEach(mark -> activities.add(new Activity(mark.at(), mark.at())));
        }
        if (activities.isEmpty()) {
            long start = Math.max(0, stepEnd + STEP - IDLE_LENGTH);
            return new TimelineWindow(start, start + IDLE_LENGTH);
        }
        activities.sort(Comparator.comparingLong(Activity::end).reversed());
        long end = activities.getFirst().end();
        long start = end;
        for (Activity activity : activities) {
            if (start - activity.end() > Math.max(MIN_PAUSE, end - start)) {
                break;
            }
            start = Math.min(start, activity.start());
        }
        return around(Math.max(start, Math.min(end, stepEnd) - MAX_REACH), end);
    }

    private static TimelineWindow around(long start, long end) {
        long margin = Math.max(SECOND, (end - start) / 16);
        long from = Math.max(0, (start - margin) / ROUNDING * ROUNDING);
        long to = Math.ceilDiv(end + 2 * margin, ROUNDING) * ROUNDING;
        return new TimelineWindow(from, Math.max(to, from + MIN_LENGTH));
    }

    private static List<Activity> past(LaneBook book, long present) {
        List<Activity> activities = new ArrayList<>();
        book.marks.values().forEach(mark -> activities.add(new Activity(mark.at(), mark.at())));
        book.hosts.values().forEach(host -> addChanges(host.lane, present, activities));
        book.volumes.values().forEach(lane -> addChanges(lane, present, activities));
        book.vms.values().forEach(vm -> addChanges(vm.lane, present, activities));
        return activities;
    }

    private static void addChanges(Lane lane, long present, List<Activity> activities) {
        for (SegmentView segment : lane.segments(lane.lively() - MAX_REACH, DowntimeLog.NONE)) {
            long start = Objects.requireNonNull(segment.from());
            if (IN_PROGRESS.contains(segment.look())) {
                activities.add(new Activity(start, Objects.requireNonNullElse(segment.to(), present)));
            } else if (start > 0) {
                activities.add(new Activity(start, start));
            }
        }
    }

    private static Stream<Long> forecastTimes(Forecast forecast) {
        return Stream.concat(
                Stream.of(forecast.last()).filter(at -> at > 0),
                Stream.concat(
                        forecast.answers.values().stream(),
                        forecast.pending.values().stream().map(due -> due.at())));
    }
}
