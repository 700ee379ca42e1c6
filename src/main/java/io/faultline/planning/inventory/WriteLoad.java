package io.faultline.planning.inventory;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What some VMs wrote together, in bytes per second.
///
/// @param peak         the highest sum in one interval, which is less than the sum of peaks at different times
/// @param peakDuration how long the peak rate needs to write the largest amount by which consecutive intervals exceeded
///                     the average. On a link that carries the average, such a peak leaves at least the backlog that
///                     the samples leave.
public record WriteLoad(long average, long peak, Duration peakDuration) {

    /// Adds up VMs interval by interval. The peaks of different runs are taken to coincide.
    public static WriteLoad of(Collection<WriteSamples> vms) {
        Map<List<Object>, long[]> runs = new HashMap<>();
        Map<List<Object>, Long> lengths = new HashMap<>();
        for (WriteSamples vm : vms) {
            List<Integer> rates = vm.kilobytesPerSecond();
            List<Object> run = List.of(vm.start(), vm.seconds(), rates.size());
            long[] sums = runs.computeIfAbsent(run, _ -> new long[rates.size()]);
            lengths.put(run, vm.seconds());
            Arrays.setAll(sums, at -> sums[at] + (long) rates.get(at) * WriteSamples.KILOBYTE);
        }
        double average = 0;
        long peak = 0;
        double excessBytes = 0;
        for (var run : runs.entrySet()) {
            long[] rates = run.getValue();
            double mean = Arrays.stream(rates).average().orElseThrow();
            average += mean;
            peak += Arrays.stream(rates).max().orElseThrow();
            excessBytes += largestExcess(rates, mean) * lengths.getOrDefault(run.getKey(), 0L) / rates.length;
        }
        double above = (double) peak - average;
        return new WriteLoad(
                Math.round(average), peak, Duration.ofSeconds(above > 0 ? Math.round(excessBytes / above) : 0));
    }

    private static double largestExcess(long[] rates, double mean) {
        double excess = 0;
        double largest = 0;
        for (long rate : rates) {
            excess = Math.max(0, excess + (double) rate - mean);
            largest = Math.max(largest, excess);
        }
        return largest;
    }
}
