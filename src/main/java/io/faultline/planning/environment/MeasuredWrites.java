package io.faultline.planning.environment;

import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.WriteLoad;
import io.faultline.planning.inventory.WriteSamples;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/// Divides the peak that the collector measured among the VMs, so that sums of their rates are peaks that occurred.
///
/// The replicated VMs share the peak that they reached together. The others share what the peak of all VMs adds to it,
/// and get at least their average.
final class MeasuredWrites {

    private static final Duration DAY = Duration.ofDays(1);

    private final Map<Integer, WriteSamples> samples = new TreeMap<>();
    private final Map<Integer, Long> shares = new HashMap<>();
    private final List<Integer> replicated;
    private final WriteLoad load;

    /// Measures the selected VMs. If none of them is replicated, all count as replicated.
    MeasuredWrites(List<InventoryVm> vms, List<Integer> selected, IntPredicate isReplicated) {
        for (int vm : selected) {
            Optional.ofNullable(vms.get(vm).writeSamples()).ifPresent(own -> samples.put(vm, own));
        }
        List<Integer> senders =
                samples.keySet().stream().filter(isReplicated::test).toList();
        replicated = senders.isEmpty() ? List.copyOf(samples.keySet()) : senders;
        load = loadOf(replicated);
        divide(replicated, load.peak());
        List<Integer> others =
                samples.keySet().stream().filter(vm -> !shares.containsKey(vm)).toList();
        if (!others.isEmpty()) {
            divide(others, loadOf(samples.keySet()).peak() - load.peak());
        }
    }

    private WriteLoad loadOf(Collection<Integer> vms) {
        return WriteLoad.of(
                vms.stream().map(vm -> Objects.requireNonNull(samples.get(vm))).toList());
    }

    /// Gives each VM its average, and the same fraction of what its own peak adds to that.
    private void divide(List<Integer> vms, long peak) {
        List<WriteLoad> loads = vms.stream().map(vm -> loadOf(List.of(vm))).toList();
        long rest =
                Math.max(0, peak - loads.stream().mapToLong(WriteLoad::average).sum());
        long weights =
                loads.stream().mapToLong(own -> own.peak() - own.average()).sum();
        for (int at = 0; at < vms.size(); at++) {
            WriteLoad own = loads.get(at);
            long weight = own.peak() - own.average();
            long extra = weight == 0 ? 0 : Math.round((double) rest * (double) weight / (double) weights);
            shares.put(vms.get(at), own.average() + extra);
            rest -= extra;
            weights -= weight;
        }
    }

    /// Returns the bytes per second of a VM in the peak; empty if it was not measured.
    Optional<Long> shareOf(int vm) {
        return Optional.ofNullable(shares.get(vm));
    }

    /// Returns how long the peak of the replicated VMs lasts, in whole minutes; empty if their rate was constant.
    Optional<Duration> peakDuration() {
        long minutes = Math.ceilDiv(load.peakDuration().toSeconds(), 60);
        return minutes == 0 ? Optional.empty() : Optional.of(Duration.ofMinutes(Math.min(minutes, DAY.toMinutes())));
    }

    void remark(ImportRemarks remarks) {
        samples.values().stream()
                .map(WriteSamples::length)
                .min(Duration::compareTo)
                .ifPresent(shortest -> {
                    Duration length = Duration.ofMinutes(Math.round((double) shortest.toSeconds() / 60));
                    remarks.assume("Disk writes were measured for " + Units.duration(length) + ". "
                            + Plural.grouped(
                                    replicated.size(), replicated.size() < samples.size() ? "replicated VM" : "VM")
                            + " wrote " + Units.byteRate(load.average()) + " on average"
                            + peakDuration()
                                    .map(time -> ", with a combined peak of " + Units.byteRate(load.peak()) + " for "
                                            + Units.duration(time) + ".")
                                    .orElse(", without a peak."));
                    // The collector ends with the interval that is nearest to the stated time.
                    if (length.plusMinutes(5).compareTo(DAY) < 0) {
                        remarks.warn("Disk writes were measured for only " + Units.duration(length)
                                + ", so nightly jobs may "
                                + "be missing. Run the collector with -SampleMinutes 1440 or more.");
                    }
                });
    }
}
