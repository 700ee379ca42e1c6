package io.faultline.advisor;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The unit prices that a user has entered. The product has none of its own.
///
/// @param currency a label such as `EUR`; may be empty
/// @param amounts by one of [#KEYS]; not negative
/// @param items by the name and specification of an item; these outrank the price of its kind
/// @param lines what the user adds to the bill of every design; their prices are among the `items`
public record UnitPrices(
        String currency, Map<String, BigDecimal> amounts, Map<String, BigDecimal> items, List<OwnLine> lines) {
    /// A line of the user's own, such as migration work.
    ///
    /// @param name distinct among the lines
    /// @param quantity from 1 to [#MOST_UNITS]
    public record OwnLine(String name, int quantity, boolean monthly) {
        public static final int MOST_UNITS = 1_000_000;

        public OwnLine {
            name = UnitPrices.itemKey(name);
        }

        /// Returns the key of its price in [UnitPrices#items()].
        public String itemKey() {
            return UnitPrices.itemKey("Own line: " + name);
        }
    }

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
    public static final UnitPrices NONE = new UnitPrices("", Map.of(), Map.of(), List.of());

    private static final int LONGEST_ITEM_KEY = 400;

    private static final Pattern AMOUNT = Pattern.compile("\\d{1,12}(\\.\\d{1,4})?");

    public UnitPrices {
        amounts = Collections.unmodifiableMap(new TreeMap<>(amounts));
        items = Collections.unmodifiableMap(new TreeMap<>(items));
        lines = List.copyOf(lines);
    }

    public UnitPrices withCurrency(String label) {
        return new UnitPrices(label, amounts, items, lines);
    }

    /// Adds a line, which replaces one of the same name.
    public UnitPrices withLine(OwnLine line) {
        return plus(new UnitPrices("", Map.of(), Map.of(), List.of(line)));
    }

    /// Removes a line and its price.
    public UnitPrices withoutLine(OwnLine line) {
        Map<String, BigDecimal> remaining = new TreeMap<>(items);
        remaining.remove(line.itemKey());
        return new UnitPrices(
                currency,
                amounts,
                remaining,
                lines.stream()
                        .filter(other -> !other.name().equals(line.name()))
                        .toList());
    }

    /// Returns these prices with others added, which win where both have one.
    public UnitPrices plus(UnitPrices other) {
        Map<String, BigDecimal> allAmounts = new TreeMap<>(amounts);
        allAmounts.putAll(other.amounts);
        Map<String, BigDecimal> allItems = new TreeMap<>(items);
        allItems.putAll(other.items);
        Map<String, OwnLine> allLines = new LinkedHashMap<>();
        Stream.concat(lines.stream(), other.lines.stream()).forEach(line -> allLines.put(line.name(), line));
        return new UnitPrices(
                other.currency.isEmpty() ? currency : other.currency,
                allAmounts,
                allItems,
                List.copyOf(allLines.values()));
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
