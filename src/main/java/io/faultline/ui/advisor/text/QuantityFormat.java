package io.faultline.ui.advisor.text;

import io.faultline.advisor.FieldType;
import io.faultline.advisor.QuantityText;
import io.faultline.advisor.Times;
import io.faultline.typed.Writing;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Formats a figure without rounding it, so that [QuantityParser] reads the text as the same value: `1400 GB`, not
/// `1.4 TiB`.
public final class QuantityFormat {

    private static final int MOST_DECIMALS = 6;
    private static final Writing NUMBERS = new Writing(Locale.ROOT);
    private static final List<Unit> SIZES = units(BigDecimal.ONE, 1_024, "B", "KB", "MB", "GB", "TiB", "PB");
    private static final List<Unit> LINK_SPEEDS = bitRates(BigDecimal.ONE);
    private static final List<Unit> WRITE_RATES = Stream.concat(
                    units(BigDecimal.ONE, 1_024, "B/s", "KB/s", "MB/s", "GB/s", "TB/s").stream(),
                    bitRates(new BigDecimal("0.125")).stream())
            .toList();

    private record Unit(String symbol, BigDecimal factor) {

        /// Returns the value in this unit, if a few decimal places identify it.
        Stream<String> format(BigDecimal value) {
            return IntStream.rangeClosed(0, MOST_DECIMALS)
                    .mapToObj(decimals -> value.divide(factor, decimals, RoundingMode.HALF_UP))
                    .filter(amount -> amount.compareTo(BigDecimal.ONE) >= 0)
                    .filter(amount -> amount.multiply(factor)
                                    .setScale(0, RoundingMode.HALF_UP)
                                    .compareTo(value)
                            == 0)
                    .limit(1)
                    .map(amount -> NUMBERS.shown(amount) + " " + symbol);
        }
    }

    private QuantityFormat() {}

    /// Formats any value of a scenario; one that is not a figure is formatted by its type.
    public static <T> String format(FieldType<T> type, T value) {
        return switch (type.kind()) {
            case SIZE -> shortest((Long) value, SIZES, "0 GB");
            case BANDWIDTH -> shortest((Long) value, LINK_SPEEDS, "0 Mbit/s");
            case DECIMAL_SIZE -> spaced(QuantityText.decimalSize((Long) value));
            case WRITE_RATE -> rate((Long) value);
            case DURATION -> duration((Duration) value);
            case COUNT, PERCENT, YES_NO, CHOICE, PROCESSOR, PROCESSOR_LIST, PURCHASE_LIST ->
                type.formatter().apply(value);
        };
    }

    private static String rate(long bytesPerSecond) {
        String text = QuantityText.rate(bytesPerSecond);
        return text.endsWith("/s") ? shortest(bytesPerSecond, WRITE_RATES, "0 MB/s") : spaced(text);
    }

    private static String spaced(String fileText) {
        String[] parts = fileText.split("(?=\\p{L})", 2);
        return NUMBERS.shown(new BigDecimal(parts[0])) + " " + parts[1];
    }

    static String duration(Duration value) {
        int microseconds = value.toNanosPart() / 1_000 % 1_000;
        if (microseconds == 0) {
            return Times.words(value);
        }
        return value.toSeconds() == 0
                ? NUMBERS.shown(BigDecimal.valueOf(value.toNanos(), 6)) + " ms"
                : Times.words(value) + " " + microseconds + " μs";
    }

    private static String shortest(long value, List<Unit> units, String zero) {
        return units.stream()
                .flatMap(unit -> unit.format(BigDecimal.valueOf(value)))
                .min(Comparator.comparingInt(String::length))
                .orElse(zero);
    }

    private static List<Unit> bitRates(BigDecimal bit) {
        return units(bit, 1_000, "bit/s", "kbit/s", "Mbit/s", "Gbit/s", "Tbit/s");
    }

    /// Returns the units from the largest to the smallest, which is the order of preference.
    private static List<Unit> units(BigDecimal smallest, int step, String... symbols) {
        return IntStream.range(0, symbols.length)
                .mapToObj(power -> new Unit(
                        symbols[power],
                        smallest.multiply(BigDecimal.valueOf(step).pow(power))))
                .toList()
                .reversed();
    }
}
