package io.faultline.units;

/// Formats a count with its noun. Released rules can read this text through facts, so the output must not change.
public final class Plural {

    private Plural() {}

    /// Returns `1 class` or `3 classes`.
    public static String of(long count, String one, String many) {
        return count + " " + form(count, one, many);
    }

    /// Returns `1 host` or `1200 hosts`, for a noun whose plural adds an s.
    public static String of(long count, String noun) {
        return of(count, noun, noun + "s");
    }

    /// Returns `1 host` or `1,200 hosts`, with thousands separators.
    public static String grouped(long count, String noun) {
        return Units.count(count) + " " + form(count, noun, noun + "s");
    }

    private static String form(long count, String one, String many) {
        return count == 1 ? one : many;
    }
}
