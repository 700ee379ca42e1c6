package io.faultline.planning.environment;

import io.faultline.advisor.writes.WriteSeries;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.WriteSamples;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Adds up the write samples of VMs, and divides their peak among them, so that sums of their rates are peaks that
/// occurred. The highest intervals of different collector runs are taken to coincide.
///
/// The replicated VMs share the peak that they reached together. The others share what the peak of all VMs adds to it,
/// and get at least their average.
final class MeasuredWrites {

    private static final Duration DAY = Duration.ofDays(1);

    private final Map<Integer, WriteSamples> samples = new TreeMap<>();
    private final Map<Integer, Long> shares = new HashMap<>();
    private final List<Integer> replicated;

    /// The sum of all VMs of each collector run.
    private final Map<Run, WriteSeries> runs = new LinkedHashMap<>();

    private record Run(Instant start, long seconds, int intervals) {
        static Run of(WriteSamples samples) {
            return new Run(
                    samples.start(),
                    samples.seconds(),
                    samples.kilobytesPerSecond().size());
        }
    }

    /// Measures the selected VMs. If none of them is replicated, all count as replicated.
    MeasuredWrites(List<InventoryVm> vms, List<Integer> selected, IntPredicate isReplicated) {
        for (int vm : selected) {
            Optional.ofNullable(vms.get(vm).writeSamples()).ifPresent(own -> samples.put(vm, own));
        }
        List<Integer> senders =
                samples.keySet().stream().filter(isReplicated::test).toList();
        replicated = senders.isEmpty() ? List.copyOf(samples.keySet()) : senders;
        if (samples.isEmpty()) {
            return;
        }
        byRun(samples.keySet()).forEach(runs::put);
        long peak = sum(replicated).peak();
        divide(replicated, peak);
        List<Integer> others =
                samples.keySet().stream().filter(vm -> !shares.containsKey(vm)).toList();
        if (!others.isEmpty()) {
            divide(others, sum(samples.keySet()).peak() - peak);
        }
    }

    private WriteSamples samplesOf(int vm) {
        return Objects.requireNonNull(samples.get(vm));
    }

    private Map<Run, WriteSeries> byRun(Collection<Integer> vms) {
        return vms.stream()
                .map(this::samplesOf)
                .collect(Collectors.groupingBy(
                        Run::of,
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), WriteSamples::sum)));
    }

    /// Adds up some measured VMs over the period of the longest run.
    private WriteSeries sum(Collection<Integer> vms) {
        WriteSeries longest = Collections.max(runs.values(), Comparator.comparing(WriteSeries::length));
        List<WriteSeries> parts = new ArrayList<>();
        byRun(vms)
                .forEach((run, series) -> parts.add(series.alignedWith(
                        longest, Objects.requireNonNull(runs.get(run)).peakSeconds() - longest.peakSeconds())));
        return WriteSeries.sum(parts);
    }

    /// Returns what some VMs wrote together; empty unless each of them was measured.
    Optional<WriteSeries> seriesOf(List<Integer> vms) {
        return vms.isEmpty() || !samples.keySet().containsAll(vms) ? Optional.empty() : Optional.of(sum(vms));
    }

    /// Gives each VM its average, and the same fraction of what its own peak adds to that.
    private void divide(List<Integer> vms, long peak) {
        long[] averages = vms.stream().mapToLong(vm -> samplesOf(vm).average()).toArray();
        long[] excess = IntStream.range(0, averages.length)
                .mapToLong(at -> samplesOf(vms.get(at)).peak() - averages[at])
                .toArray();
        long rest = Math.max(0, peak - LongStream.of(averages).sum());
        long weights = LongStream.of(excess).sum();
        for (int at = 0; at < vms.size(); at++) {
            long extra = excess[at] == 0 ? 0 : Math.round((double) rest * (double) excess[at] / (double) weights);
            shares.put(vms.get(at), averages[at] + extra);
            rest -= extra;
            weights -= excess[at];
        }
    }

    /// Returns the bytes per second of a VM in the peak; empty if it was not measured.
    Optional<Long> shareOf(int vm) {
        return Optional.ofNullable(shares.get(vm));
    }

    void remark(ImportRemarks remarks) {
        samples.values().stream()
                .map(WriteSamples::length)
                .min(Duration::compareTo)
                .ifPresent(shortest -> {
                    Duration length = Duration.ofMinutes(Math.round((double) shortest.toSeconds() / 60));
                    WriteSeries load = sum(replicated);
                    remarks.assume("Disk writes were measured for " + Units.duration(length) + ". "
                            + Plural.grouped(
                                    replicated.size(), replicated.size() < samples.size() ? "replicated VM" : "VM")
                            + " wrote " + Units.byteRate(load.average()) + " on average, and "
                            + Units.byteRate(load.peak()) + " in the highest sample.");
                    // The collector ends with the interval that is nearest to the stated time.
                    if (length.plusMinutes(5).compareTo(DAY) < 0) {
                        remarks.warn("Disk writes were measured for only " + Units.duration(length)
                                + ", so nightly jobs may "
                                + "be missing. Run the collector with -SampleMinutes 1440 or more.");
                    }
                });
    }
}
