package io.faultline.cli.whatif;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/// Writes known values in the ways that people type them. It shares no code with the readers.
@NullMarked
final class ValueSpellings {
    /// A text and what its author means, in bytes, bytes or bits per second, seconds, or as a count.
    ///
    /// @param meant NaN if the text has no single meaning
    /// @param usual whether every reader must accept it
    record Spelling(String text, double meant, boolean usual) {}

    /// The names of a unit, separated by `|`.
    private record Unit(double factor, String usualNames, String doubtfulNames) {}

    private static final Map<String, List<Unit>> UNITS = Map.of(
            "size",
                    List.of(
                            new Unit(0x1p30, "GB|GiB|gb|G|GByte|gigabytes", "Go"),
                            new Unit(0x1p40, "TB|TiB|T|tb", "To"),
                            new Unit(Double.NaN, "", "Gbit|GB/s|min")),
            "rate",
                    List.of(
                            new Unit(0x1p20, "MB/s|MiB/s|MBps|MB/sec|MB per second", "mb/s"),
                            new Unit(125_000, "Mbit/s|Mbps", "Mb/s"),
                            new Unit(0x1p30 / 86_400, "GB/day|GB a day|GB per day|GB daily", "GB/Tag|gb/day"),
                            new Unit(Double.NaN, "", "Mbit|IOPS|GB/month")),
            "link",
                    List.of(
                            new Unit(1e6, "Mbit/s|Mbps|Mb/s|mbit|M", "meg"),
                            new Unit(1e9, "Gbit/s|GbE|GBASE-T|G|Gbps", "gig"),
                            new Unit(8e6, "", "MB/s|MBps")),
            "time",
                    List.of(
                            new Unit(1, "s|sec|sec.|seconds", "S"),
                            new Unit(60, "min|min.|m|Minutes", "mn"),
                            new Unit(3_600, "h|hrs|hours", "H"),
                            new Unit(Double.NaN, "", "Minuten|Std.|months")),
            "count", List.of(new Unit(1, "|VMs|vm", "machines"), new Unit(Double.NaN, "", "hosts|cores|GB|%")));

    private final Random random;

    ValueSpellings(long seed) {
        random = new Random(seed);
    }

    Spelling next(String kind) {
        Spelling single = kind.equals("time") && random.nextInt(3) == 0 ? timeInParts() : withUnit(kind);
        if (random.nextInt(5) > 0) {
            return single;
        }
        // A second value, a range or a remark must not be dropped.
        return new Spelling(single.text() + pick("/| or | - |, |; | to | # ") + single.text(), Double.NaN, false);
    }

    private Spelling withUnit(String kind) {
        List<Unit> units = Objects.requireNonNull(UNITS.get(kind));
        Unit unit = units.get(random.nextInt(units.size()));
        boolean usual = !unit.usualNames().isEmpty() && random.nextInt(4) > 0;
        Spelling number = number(kind.equals("count") ? 0 : random.nextInt(6));
        return new Spelling(
                number.text() + pick("| |  |\u00a0") + pick(usual ? unit.usualNames() : unit.doubtfulNames()),
                number.meant() * unit.factor(),
                usual && number.usual());
    }

    private Spelling number(int form) {
        int digit = random.nextInt(1, 8);
        int rest = random.nextInt(100, 1_000);
        return switch (form) {
            case 1 -> new Spelling(digit + pick(".|,") + "5", digit + 0.5, true);
            case 2 -> new Spelling(digit + pick("| |'|\u202f") + rest, digit * 1_000 + rest, true);
            case 3 -> new Spelling(digit + pick(".|,") + rest, Double.NaN, false);
            default -> new Spelling(String.valueOf(rest), rest, true);
        };
    }

    private Spelling timeInParts() {
        int hours = random.nextInt(1, 24);
        int minutes = random.nextInt(10, 60);
        boolean usual = random.nextBoolean();
        String form = pick(usual ? "XhYm|X h Y min|X:Y:00|0.X:Y:00|X hrs. Y min." : "Xh,Ym|Xh.Ymin|X:Y|XhY|X h, Y min");
        return new Spelling(
                form.replace("X", "" + hours).replace("Y", "" + minutes), hours * 3_600 + minutes * 60, usual);
    }

    String pick(String alternatives) {
        String[] each = alternatives.split("\\|", -1);
        return each[random.nextInt(each.length)];
    }
}
