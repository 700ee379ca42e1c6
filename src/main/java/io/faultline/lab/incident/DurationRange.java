package io.faultline.lab.incident;

import io.faultline.kernel.Dice;
import io.faultline.source.YamlNode;
import java.time.Duration;
import java.util.List;

/// The limits of a drawn duration, in seconds.
public record DurationRange(long shortest, long longest) {
    private static final Duration MAXIMUM = Duration.ofDays(21);

    static DurationRange of(Duration shortest, Duration longest) {
        return new DurationRange(shortest.toSeconds(), longest.toSeconds());
    }

    static DurationRange read(YamlNode node) {
        List<Duration> ends = node.list().stream().map(YamlNode::duration).toList();
        if (ends.size() != 2
                || ends.getFirst().compareTo(ends.getLast()) > 0
                || ends.getLast().compareTo(MAXIMUM) > 0) {
            node.report(
                    "'" + node.path() + "' must be a range of at most " + MAXIMUM.toDays() + " days.",
                    "Give the shortest and the longest duration, such as [2h, 2d].");
            return new DurationRange(0, 0);
        }
        return of(ends.getFirst(), ends.getLast());
    }

    DurationRange atMost(long seconds) {
        return new DurationRange(Math.min(shortest, seconds), Math.min(longest, seconds));
    }

    long draw(Dice dice, String subject) {
        return shortest + (long) (dice.roll("incident.time", subject, 0) * (longest - shortest));
    }
}
