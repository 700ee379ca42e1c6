package io.faultline.audit;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/// Turns a consistent customer into one who leaves questions open and states some values that do not fit. Such a
/// customer has no right quantities to audit, but must still get answers that agree with each other.
public final class CarelessAnswers {
    private static final double MISFIT = 0.04;
    private static final Map<String, String> MISFITS = new TreeMap<>(Map.ofEntries(
            Map.entry("hosts", "1"),
            Map.entry("largestVm", "900GB"),
            Map.entry("largestDisk", "60TB"),
            Map.entry("usableCapacity", "100GB"),
            Map.entry("capacityDrives", "3"),
            Map.entry("cacheDrives", "1"),
            Map.entry("storageNetwork", "1Gbit/s"),
            Map.entry("roundTrip", "150ms"),
            Map.entry("memoryWrites", "2000MB/s"),
            Map.entry("recoveryPoints", "72"),
            Map.entry("resiliencyPeriod", "600s"),
            Map.entry("stretched", "yes"),
            Map.entry("secondVolume", "unknown"),
            Map.entry("newHosts", "Westmere")));

    private CarelessAnswers() {}

    public static Customer of(Customer customer) {
        var dice = new Dice(new SplittableRandom(~customer.seed()).split());
        double stated = dice.pick(0.3, 0.8, 1.0, 1.0);
        Map<String, String> values = new LinkedHashMap<>(customer.values());
        Set<String> totals = new TreeSet<>(customer.totals());
        values.keySet().removeIf(path -> path.startsWith("have.") && !dice.chance(stated));
        totals.removeIf(_ -> !dice.chance(stated));
        MISFITS.forEach((key, value) -> {
            if (dice.chance(MISFIT)) {
                values.put("have." + key, value);
                totals.remove(key);
            }
        });
        if (dice.chance(0.25)) {
            values.put(
                    "have.processors",
                    "['Sapphire Rapids', " + dice.pick("'Xeon E5-2680 v4'", "'Xeon W-2295'", "Turin") + "]");
        }
        return new Customer(
                customer.seed(),
                customer.source(),
                customer.vms(),
                customer.groups(),
                totals,
                customer.peakFactor(),
                customer.profile(),
                values);
    }
}
