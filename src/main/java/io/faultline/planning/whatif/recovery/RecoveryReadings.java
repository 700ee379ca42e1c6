package io.faultline.planning.whatif.recovery;

import static io.faultline.planning.whatif.recovery.RecoveryOptions.BOOT;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.CHANGES;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.DATA;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.DECISION;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.FAILOVER;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.FREQUENCY;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.HOST_RTO;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.LINK;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.PEAK;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.PEAK_DURATION;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.RESILIENCY_PERIOD;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.RPO;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.SITE_RTO;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.source.Quantity;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Says how each entered quantity was read.
final class RecoveryReadings {
    private RecoveryReadings() {}

    /// Returns the values with their units, in the order of the options.
    static Map<WhatIfOption, String> of(RecoveryCase entered, WhatIfValues values) {
        Holdings stated = entered.stated();
        String links = values.get(LINK).flatMap(Quantity::oneOfSeveralLinks).isPresent() ? " (one link)" : "";
        Map<WhatIfOption, String> readings = new LinkedHashMap<>();
        BiConsumer<WhatIfOption, Optional<Duration>> putTime =
                (option, time) -> time.ifPresent(length -> readings.put(option, Times.words(length)));
        entered.dataBytes().ifPresent(bytes -> readings.put(DATA, Units.size(bytes.longValue())));
        stated.get(ScenarioField.AVERAGE_WRITES).ifPresent(rate -> readings.put(CHANGES, RecoveryText.perDay(rate)));
        entered.peakBytesPerSecond().ifPresent(rate -> readings.put(PEAK, Units.byteRate(rate)));
        putTime.accept(PEAK_DURATION, entered.peakDuration());
        entered.linkBitsPerSecond().ifPresent(speed -> readings.put(LINK, Units.bitRate(speed) + links));
        putTime.accept(FREQUENCY, entered.frequency());
        putTime.accept(RPO, entered.rpo());
        putTime.accept(SITE_RTO, entered.siteRto());
        putTime.accept(HOST_RTO, entered.hostRto());
        putTime.accept(DECISION, stated.get(ScenarioField.DECISION));
        putTime.accept(FAILOVER, stated.get(ScenarioField.FAILOVER_TIME));
        putTime.accept(BOOT, stated.get(ScenarioField.GUEST_BOOT));
        putTime.accept(RESILIENCY_PERIOD, stated.get(ScenarioField.RESILIENCY_PERIOD));
        return Collections.unmodifiableMap(readings);
    }
}
