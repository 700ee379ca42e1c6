package io.faultline.lab;

import java.math.BigDecimal;
import java.util.List;

/// One thing that a person looks for in a text.
public record RubricItem(String id, BigDecimal points, String text) {

    private static final BigDecimal MAX_POINTS = BigDecimal.valueOf(1_000);

    public RubricItem {
        points = plain(points);
    }

    public RubricItem(String id, int points, String text) {
        this(id, BigDecimal.valueOf(points), text);
    }

    /// Returns whether an item can have so many points: 0.01 to 1,000, with at most two decimal places.
    public static boolean isValidPoints(BigDecimal points) {
        return points.signum() > 0
                && points.compareTo(MAX_POINTS) <= 0
                && points.stripTrailingZeros().scale() <= 2;
    }

    public static BigDecimal total(List<RubricItem> items) {
        return plain(items.stream().map(RubricItem::points).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    /// Returns the item as an instructor types it: `4.5 Names the witness`.
    public String line() {
        return points.toPlainString() + " " + text.strip().replaceAll("\\s+", " ");
    }

    /// Gives equal numbers the same scale, without an exponent.
    private static BigDecimal plain(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }
}
