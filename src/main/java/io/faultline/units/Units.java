package io.faultline.units;

import java.time.Duration;
import java.util.Locale;
import java.util.StringJoiner;

/// Formats sizes, rates and durations for display, the same in every locale.
///
/// Sizes and byte rates are binary, as in Windows: 1 MB is 1,048,576 bytes. Link speeds in bits are decimal.
public final class Units {
    private static final String[] BYTE_UNITS = {"B", "KB", "MB", "GB", "TB", "PB"};
    private static final String[] BIT_UNITS = {"bit/s", "kbit/s", "Mbit/s", "Gbit/s", "Tbit/s"};
    private static final double MEGABYTE = 1 << 20;

    /// Cluster timeouts such as ResiliencyDefaultPeriod are set in seconds, and learners compare times with them.
    private static final long LONGEST_IN_SECONDS = 300;

    private Units() {}

    /// Formats a size in the largest unit that fits: `85 KB`, `600 MB`, `26.7 TB`.
    public static String size(double bytes) {
        double amount = bytes;
        int unit = 0;
        while (amount >= 1_024 && unit < BYTE_UNITS.length - 1) {
            amount /= 1_024;
            unit++;
        }
        boolean whole = bytes < 1L << 30 && amount >= 10;
        return number(whole ? Math.rint(amount) : amount) + " " + BYTE_UNITS[unit];
    }

    public static String size(long bytes) {
        return size((double) bytes);
    }

    /// Formats an amount of storage with a binary prefix, because vendors sell it in decimal units: `858 GiB`,
    /// `26.7 TiB`.
    public static String storage(long bytes) {
        double gibibytes = (double) bytes / 0x1p30;
        double rounded = gibibytes >= 10 && gibibytes < 1_024 ? Math.rint(gibibytes) * 0x1p30 : (double) bytes;
        return withBinaryPrefix(size(rounded));
    }

    /// Formats an amount of memory: `512 GB`, as it is sold, but `1.5 TiB`, because TB is decimal on a bill.
    public static String memory(long bytes) {
        return withTebibytes(size(bytes));
    }

    /// Turns the `TB` of a formatted binary size into `TiB`.
    public static String withTebibytes(String size) {
        return size.replaceFirst("TB$", "TiB");
    }

    /// Turns the `GB` or `TB` of a formatted binary size into `GiB` or `TiB`.
    public static String withBinaryPrefix(String size) {
        return size.replaceFirst("(?<=[KMGTP])B$", "iB");
    }

    /// Formats a transfer or write rate: `512 KB/s`, `14.5 MB/s`, `1,192 MB/s`.
    public static String byteRate(double bytesPerSecond) {
        double megabytes = bytesPerSecond / MEGABYTE;
        if (bytesPerSecond > 0 && megabytes < 1) {
            return number(bytesPerSecond / 1_024) + " KB/s";
        }
        return (megabytes < 100 ? number(megabytes) : count(Math.round(megabytes))) + " MB/s";
    }

    public static String byteRate(long bytesPerSecond) {
        return byteRate((double) bytesPerSecond);
    }

    /// Formats a link speed: `200 Mbit/s`, `2.5 Gbit/s`.
    public static String bitRate(double bitsPerSecond) {
        double amount = bitsPerSecond;
        int unit = 0;
        while (amount >= 1_000 && unit < BIT_UNITS.length - 1) {
            amount /= 1_000;
            unit++;
        }
        return number(amount) + " " + BIT_UNITS[unit];
    }

    public static String bitRate(long bitsPerSecond) {
        return bitRate((double) bitsPerSecond);
    }

    /// Formats a target or a setting exactly, to the millisecond: `4 min 55 s`, `1 d 12 h`.
    public static String duration(Duration length) {
        StringJoiner parts = new StringJoiner(" ").setEmptyValue("0 s");
        addPart(parts, length.toDaysPart(), "d");
        addPart(parts, length.toHoursPart(), "h");
        addPart(parts, length.toMinutesPart(), "min");
        addPart(parts, length.toSecondsPart(), "s");
        addPart(parts, length.toMillisPart(), "ms");
        return parts.toString();
    }

    /// Formats a measured time, rounded: `84 ms`, `36.4 s`, `240 s`, `12 min 5 s`, `1 h 12 min`.
    public static String elapsed(double seconds) {
        long millis = Math.round(seconds * 1_000);
        if (millis > 0 && millis < 1_000) {
            return millis + " ms";
        }
        if (seconds < 100) {
            return number(seconds) + " s";
        }
        long whole = Math.round(seconds);
        if (whole <= LONGEST_IN_SECONDS) {
            return whole + " s";
        }
        long step = whole < 3_600 ? 1 : whole < 86_400 ? 60 : 3_600;
        return duration(Duration.ofSeconds(Math.round(seconds / step) * step));
    }

    public static String elapsed(Duration length) {
        return elapsed(length.toSeconds() + length.toNanosPart() / 1e9);
    }

    /// Formats a count with thousands separators: `78,000`.
    public static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /// Formats a number with at most one decimal place: `16`, `1.5`.
    public static String number(double amount) {
        long tenths = Math.round(Math.abs(amount) * 10);
        return (amount < 0 && tenths > 0 ? "-" : "") + tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10);
    }

    private static void addPart(StringJoiner parts, long count, String unit) {
        if (count > 0) {
            parts.add(count + " " + unit);
        }
    }
}
