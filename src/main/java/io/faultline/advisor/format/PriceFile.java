package io.faultline.advisor.format;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.util.List;
import java.util.stream.Collectors;

/// A file with only the `prices` section of a scenario, so that one price list serves many scenarios.
public final class PriceFile {
    private PriceFile() {}

    /// Returns a scenario with the prices and lines of a file added. They replace those of the same name.
    ///
    /// @throws ProblemException if the file is invalid, or has another currency than the scenario's prices
    public static Scenario addTo(Scenario scenario, String file, String text) {
        UnitPrices known = scenario.prices();
        return scenario.withPrices(known.plus(Yaml.read(file, text, root -> {
            YamlNode section = root.onlyKeys("prices").required("prices");
            UnitPrices added = UnitPricesText.read(section);
            if (areInOtherCurrencies(known, added)) {
                section.required("currency")
                        .report(
                                "The file has prices in " + added.currency() + ", but the scenario has prices in "
                                        + known.currency() + ".",
                                "Remove the prices of the scenario, or use a file in " + known.currency() + ".");
            }
            return added;
        })));
    }

    private static boolean areInOtherCurrencies(UnitPrices known, UnitPrices added) {
        return !(known.amounts().isEmpty() && known.items().isEmpty())
                && !known.currency().isEmpty()
                && !added.currency().isEmpty()
                && !known.currency().equalsIgnoreCase(added.currency());
    }

    public static String write(UnitPrices prices) {
        List<String> entries = UnitPricesText.entries(prices);
        return entries.isEmpty()
                ? "prices: {}\n"
                : entries.stream().map(entry -> "  " + entry + "\n").collect(Collectors.joining("", "prices:\n", ""));
    }
}
