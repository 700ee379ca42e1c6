package io.faultline.advisor;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The unit prices that a user has entered. The product has none of its own.
///
/// @param currency a label such as `EUR`; may be empty
/// @param amounts by one of [#KEYS]; not negative
/// @param items by the name and specification of an item; these outrank the price of its kind
public record UnitPrices(String currency, Map<String, BigDecimal> amounts, Map<String, BigDecimal> items) {

    public static final List<String> KEYS = List.of(
            "host",
            "processor",
            "memoryPerGb",
            "capacityDrive",
            "cacheDrive",
            "networkAdapter",
            "sharedStoragePerTb",
            "wanLink",
            "datacenterCorePack",
            "standardCorePack",
            "witness",
            "secondSite",
            "bootDrive",
            "networkSwitch");
    public static final UnitPrices NONE = new UnitPrices("", Map.of(), Map.of());

    private static final int LONGEST_ITEM_KEY = 400;

    private static final Pattern AMOUNT = Pattern.compile("\\d{1,12}(\\.\\d{1,4})?");

    public UnitPrices {
        amounts = Collections.unmodifiableMap(new TreeMap<>(amounts));
        items = Collections.unmodifiableMap(new TreeMap<>(items));
    }

    public UnitPrices withCurrency(String label) {
        return new UnitPrices(label, amounts, items);
    }

    public Optional<BigDecimal> find(String key) {
        return Optional.ofNullable(amounts.get(key));
    }

    /// Reads a price as a scenario file writes it, such as `12500.50`; empty if the text is none.
    public static Optional<BigDecimal> parseAmount(String text) {
        return Optional.of(text.strip()).filter(AMOUNT.asMatchPredicate()).map(BigDecimal::new);
    }

    /// Returns the description of an item as a YAML key, which must be one line of limited length.
    public static String itemKey(String description) {
        String line = description.replaceAll("[\\p{Cc}\\p{Z}]+", " ").strip();
        return line.codePointCount(0, line.length()) <= LONGEST_ITEM_KEY
                ? line
                : line.substring(0, line.offsetByCodePoints(0, LONGEST_ITEM_KEY / 2)) + "…"
                        + Integer.toHexString(line.hashCode());
    }
}
