package io.faultline.ui.verdict;

import io.faultline.units.Plural;

/// Numbers of points in words.
public final class Points {
    private Points() {}

    /// `1 point`, `3 points`.
    public static String of(int count) {
        return Plural.of(count, "point");
    }
}
