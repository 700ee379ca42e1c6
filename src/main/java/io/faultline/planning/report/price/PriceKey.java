package io.faultline.planning.report.price;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.result.bill.BillLine;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Identifies one price in [UnitPrices].
///
/// @param specific whether it is the price of one specification, and not of a kind of item
public record PriceKey(String name, boolean specific) {

    public static PriceKey of(BillLine item) {
        return item.pricedAs().isEmpty() ? ofKind(item) : new PriceKey(item.itemKey(), true);
    }

    public static PriceKey ofKind(BillLine item) {
        return new PriceKey(item.kind().priceKey(), false);
    }

    public Optional<BigDecimal> read(Scenario scenario) {
        UnitPrices prices = scenario.prices();
        return Optional.ofNullable((specific ? prices.items() : prices.amounts()).get(name));
    }

    /// Sets or removes this price, and keeps all others.
    public Scenario write(Scenario scenario, Optional<BigDecimal> price) {
        UnitPrices prices = scenario.prices();
        Map<String, BigDecimal> changed = new TreeMap<>(specific ? prices.items() : prices.amounts());
        changed.remove(name);
        price.ifPresent(value ->
                changed.put(name, new BigDecimal(value.stripTrailingZeros().toPlainString())));
        return scenario.withPrices(new UnitPrices(
                prices.currency(),
                specific ? prices.amounts() : changed,
                specific ? changed : prices.items(),
                prices.lines()));
    }
}
