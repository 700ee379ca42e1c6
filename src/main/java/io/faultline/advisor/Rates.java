package io.faultline.advisor;

/// Formats link speeds and write rates with at most one decimal place: `200 Mbit/s`, `14 MB/s`.
public final class Rates {

    private static final String[] BIT_UNITS = {"bit/s", "kbit/s", "Mbit/s", "Gbit/s", "Tbit/s"};
    private static final double MEGABYTE = 1 << 20;

    private Rates() {}

    /// Formats a link speed in decimal units.
    public static String bits(long bitsPerSecond) {
        double amount = (double) bitsPerSecond;
        int unit = 0;
        while (amount >= 1_000 && unit < BIT_UNITS.length - 1) {
            amount /= 1_000;
            unit++;
        }
        return rounded(amount) + " " + BIT_UNITS[unit];
    }

    /// Formats a write rate in binary units, as Windows does.
    public static String bytes(long bytesPerSecond) {
        return bytesPerSecond >= MEGABYTE
                ? rounded(bytesPerSecond / MEGABYTE) + " MB/s"
                : rounded(bytesPerSecond / 1_024.0) + " KB/s";
    }

    private static String rounded(double amount) {
        long tenths = Math.round(amount * 10);
        return tenths % 10 == 0 ? Long.toString(tenths / 10) : tenths / 10 + "." + tenths % 10;
    }
}
