package io.faultline.ui.fabric.text;

import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/// Counts and lists in sentences. Sizes, rates and durations are formatted by [Units].
public final class Amounts {
    public static final double GIB = 1L << 30;
    private static final double PAGE = 4_096;

    private Amounts() {}

    static String count(double number) {
        return Units.count((long) Math.ceil(number));
    }

    /// Memory travels in pages of 4 KiB.
    static double pageCount(double bytes) {
        return Math.ceil(bytes / PAGE);
    }

    /// `78,000`: pages of 4 KB.
    public static String pages(double bytes) {
        return count(pageCount(bytes));
    }

    /// `2.4 TB of 4 TB used`.
    public static String used(double used, double size) {
        return Units.size(used) + " of " + Units.size(size) + " used";
    }

    /// `10 Gbit/s`.
    public static String speed(double bytesPerSecond) {
        return Units.bitRate(bytesPerSecond * 8);
    }

    /// `41 s`, `3 min 41 s`, `1 h 12 min`: a length that has passed, in whole units.
    public static String passed(long micros) {
        long seconds = micros / 1_000_000;
        return Units.duration(Duration.ofSeconds(seconds < 3_600 ? seconds : seconds / 60 * 60));
    }

    /// `HV01, HV02 and HV03`; of very many the first ones and how many more.
    static String list(Collection<?> things) {
        return things.isEmpty()
                ? "nothing"
                : join(things.stream().map(Object::toString).toList(), 12);
    }

    /// `APP01, WEB02 and FILE01`; of many the first ones and how many more.
    public static String names(List<String> names) {
        return join(names, 4);
    }

    static String vms(int count) {
        return Plural.of(count, "VM");
    }

    private static String join(List<String> names, int longest) {
        if (names.size() > longest) {
            return String.join(", ", names.subList(0, 3)) + " and " + (names.size() - 3) + " more";
        }
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }
}
