package io.faultline.ui.whatif.recovery;

import com.vaadin.flow.component.Svg;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.whatif.recovery.ReplicaAgeCurve;
import io.faultline.planning.whatif.recovery.ReplicaAgeCurve.Point;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Draws the age of the replica over time. The line stretches to any size, and the labels keep theirs.
final class ReplicaAgeChart extends Div {

    private static final long MINUTE = 60;
    private static final long HOUR = 3_600;
    private static final long[] TICK_SECONDS = {
        30,
        MINUTE,
        2 * MINUTE,
        5 * MINUTE,
        10 * MINUTE,
        15 * MINUTE,
        30 * MINUTE,
        HOUR,
        2 * HOUR,
        4 * HOUR,
        6 * HOUR,
        12 * HOUR,
        24 * HOUR
    };
    private static final int MOST_TICKS = 4;

    /// A target so many times above the line would flatten it, and is left out.
    private static final int FARTHEST_TARGET = 4;

    private final double start;
    private final double end;
    private final double top;

    /// Creates the chart.
    ///
    /// @param peakRate such as `126 Mbit/s`
    /// @param grows    whether replication never catches up
    ReplicaAgeChart(ReplicaAgeCurve curve, Optional<Duration> target, String peakRate, boolean grows) {
        Point oldest = curve.oldest();
        Duration age = Duration.ofSeconds((long) Math.ceil(oldest.ageSeconds() - 1e-6));
        Optional<Duration> shownTarget = target.filter(time -> time.toSeconds() <= FARTHEST_TARGET * age.toSeconds());
        Duration highest = shownTarget.filter(time -> time.compareTo(age) > 0).orElse(age);
        start = curve.points().getFirst().second();
        end = curve.points().getLast().second();
        top = (double) Math.max(1, highest.toSeconds());

        Div plot = Pieces.div("age-plot");
        if (!curve.peakDuration().isZero()) {
            Div band = Pieces.div("age-peak");
            band.getStyle()
                    .set("left", x(0))
                    .set("width", x(start + (double) curve.peakDuration().toSeconds()));
            plot.add(band);
        }
        shownTarget.ifPresent(time -> {
            Div line = Pieces.div("age-target");
            line.getStyle().set("bottom", y((double) time.toSeconds()));
            plot.add(line);
        });
        Div dot = Pieces.div("age-oldest");
        dot.getStyle().set("left", x(oldest.second())).set("bottom", y(oldest.ageSeconds()));
        plot.add(new Svg(svg(curve)), dot);
        addTicks(plot);

        Div legend = Pieces.div("age-legend");
        legend.add(Pieces.span(
                "age-key is-oldest", grows ? Units.duration(age) + " and growing" : "Oldest " + Units.duration(age)));
        if (!curve.peakDuration().isZero()) {
            legend.add(Pieces.span("age-key is-peak", "Peak " + peakRate));
        }
        shownTarget.ifPresent(_ -> legend.add(Pieces.span("age-key is-target", "Target")));

        addClassName("age-chart");
        setClassName("grows", grows);
        getElement().setAttribute("role", "img").setAttribute("aria-label", describe(curve, age, grows));
        add(legend, plot);
    }

    private static String describe(ReplicaAgeCurve curve, Duration age, boolean grows) {
        String moment = Units.duration(
                Duration.ofSeconds(Math.round(Math.max(0, curve.oldest().second()))));
        if (grows) {
            return "The replica does not catch up. Its age reaches " + Units.duration(age) + " after " + moment + ".";
        }
        if (curve.measured().isPositive()) {
            return "The replica's age rises to " + Units.duration(age) + ", " + moment + " into the measured period.";
        }
        if (curve.peakDuration().isZero()) {
            return "The replica's age rises to " + Units.duration(age) + " in each cycle.";
        }
        return "The replica's age rises to " + Units.duration(age) + ", " + moment + " after the start of a peak of "
                + Units.duration(curve.peakDuration()) + ", and then falls again.";
    }

    private String svg(ReplicaAgeCurve curve) {
        return curve.points().stream()
                .map(point -> String.format(
                        Locale.ROOT,
                        "%.1f,%.1f",
                        1_000 * (point.second() - start) / (end - start),
                        100 * (1 - point.ageSeconds() / top)))
                .collect(Collectors.joining(
                        " ",
                        "<svg viewBox=\"0 0 1000 100\" preserveAspectRatio=\"none\" aria-hidden=\"true\">"
                                + "<polyline points=\"",
                        "\"/></svg>"));
    }

    private void addTicks(Div plot) {
        double span = end - start;
        long day = TICK_SECONDS[TICK_SECONDS.length - 1];
        long step = LongStream.of(TICK_SECONDS)
                .filter(seconds -> span <= (double) (MOST_TICKS * seconds))
                .findFirst()
                .orElse(day * (long) Math.ceil(span / (double) (MOST_TICKS * day)));
        // A label at the right edge would stick out of the card.
        for (long second = 0; (double) second <= end - span / 12; second += step) {
            Span tick = Pieces.span("age-tick", second == 0 ? "0" : tickText(second, step));
            tick.getStyle().set("left", x((double) second));
            plot.add(tick);
        }
    }

    private static String tickText(long second, long step) {
        return step >= HOUR ? second / HOUR + " h" : step >= MINUTE ? second / MINUTE + " min" : second + " s";
    }

    private String x(double second) {
        return percent((second - start) / (end - start));
    }

    private String y(double ageSeconds) {
        return percent(ageSeconds / top);
    }

    private static String percent(double share) {
        return Units.number(100 * share) + "%";
    }
}
