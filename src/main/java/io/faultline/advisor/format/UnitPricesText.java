package io.faultline.advisor.format;

import io.faultline.advisor.UnitPrices;
import io.faultline.advisor.UnitPrices.OwnLine;
import io.faultline.source.Ambiguity;
import io.faultline.source.YamlEntry;
import io.faultline.source.YamlNode;
import io.faultline.typed.Writing;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads and writes the `prices:` section of a scenario.
final class UnitPricesText {

    private static final Writing NUMBERS = new Writing(Locale.ROOT);

    private UnitPricesText() {}

    static UnitPrices read(YamlNode node) {
        node.onlyKeys(Stream.concat(Stream.of("currency", "items", "lines"), UnitPrices.KEYS.stream())
                .toList());
        Map<String, BigDecimal> amounts = new TreeMap<>();
        for (String key : UnitPrices.KEYS) {
            node.optional(key)
                    .filter(price -> !ScenarioReader.isUnknown(price))
                    .flatMap(UnitPricesText::amount)
                    .ifPresent(amount -> amounts.put(key, amount));
        }
        Map<String, BigDecimal> items = new TreeMap<>();
        for (YamlEntry item : node.optional("items").map(YamlNode::entries).orElse(List.of())) {
            if (!ScenarioReader.isUnknown(item.value())) {
                amount(item.value()).ifPresent(amount -> items.put(UnitPrices.itemKey(item.key()), amount));
            }
        }
        Map<String, OwnLine> lines = new LinkedHashMap<>();
        for (YamlNode entry : node.optional("lines").map(YamlNode::list).orElse(List.of())) {
            OwnLine line = ownLine(entry);
            if (line.name().isEmpty() || lines.put(line.name(), line) != null) {
                entry.report(
                        entry.path() + " needs a name of its own.",
                        "Give each line another name, such as Migration work.");
            }
            entry.optional("price")
                    .filter(price -> !ScenarioReader.isUnknown(price))
                    .flatMap(UnitPricesText::amount)
                    .ifPresent(amount -> items.put(line.itemKey(), amount));
        }
        return new UnitPrices(
                node.optional("currency").map(YamlNode::text).orElse(""), amounts, items, List.copyOf(lines.values()));
    }

    private static OwnLine ownLine(YamlNode node) {
        node.onlyKeys(List.of("name", "quantity", "price", "monthly"));
        return new OwnLine(
                node.required("name").text(),
                node.optional("quantity")
                        .map(count -> (int) count.number(1, OwnLine.MOST_UNITS))
                        .orElse(1),
                node.optional("monthly").map(YamlNode::bool).orElse(false));
    }

    private static Optional<BigDecimal> amount(YamlNode price) {
        if (price.refuseIf(text ->
                Ambiguity.ofNumber(text).flatMap(_ -> NUMBERS.number(text).fault()))) {
            return Optional.empty();
        }
        Optional<BigDecimal> amount = UnitPrices.parseAmount(price.text());
        if (amount.isEmpty() && price.isText()) {
            price.report(
                    price.path() + " '" + price.text() + "' is not a price.",
                    "Use a number without a currency or thousands separators, such as 12500.50.");
        }
        return amount;
    }

    static List<String> entries(UnitPrices prices) {
        List<String> entries = new ArrayList<>();
        if (!prices.currency().isEmpty()) {
            entries.add("currency: " + ScenarioText.quoted(prices.currency()));
        }
        prices.amounts()
                .forEach(
                        (key, amount) -> entries.add(key + ": " + Ambiguity.withFourthDecimal(amount.toPlainString())));
        Map<String, BigDecimal> items = new TreeMap<>(prices.items());
        if (!prices.lines().isEmpty()) {
            entries.add("lines:");
        }
        for (OwnLine line : prices.lines()) {
            BigDecimal price = items.remove(line.itemKey());
            entries.add("  - { name: " + ScenarioText.quoted(line.name()) + ", quantity: " + line.quantity()
                    + (price == null ? "" : ", price: " + Ambiguity.withFourthDecimal(price.toPlainString()))
                    + (line.monthly() ? ", monthly: yes" : "") + " }");
        }
        if (!items.isEmpty()) {
            entries.add("items:");
            items.forEach((key, amount) -> entries.add(
                    "  " + ScenarioText.quoted(key) + ": " + Ambiguity.withFourthDecimal(amount.toPlainString())));
        }
        return entries;
    }
}
