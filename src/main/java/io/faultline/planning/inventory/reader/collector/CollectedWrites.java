package io.faultline.planning.inventory.reader.collector;

import io.faultline.planning.inventory.WriteSamples;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The write samples of a collector file. Each has one rate for each entry of `vms`, in the same order.
final class CollectedWrites {

    private static final int LONGEST_INTERVAL_SECONDS = 3_600;
    private static final long HIGHEST_RATE = 1L << 40;

    private final List<long[]> samples = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final Consumer<String> note;
    private final boolean requested;
    private final List<String> unmeasured = new ArrayList<>();
    private final List<String> partial = new ArrayList<>();
    private @Nullable Instant start;
    private long seconds;
    private int measured;

    CollectedWrites(CollectedObject file, Consumer<String> note) {
        this.note = note;
        requested = file.has("writeSamples");
        file.objects("vms").forEach(vm -> positions.put(vm.path(), positions.size()));
        file.objects("writeSamples").forEach(this::add);
        if (requested && !file.has("writeSummary")) {
            note.accept("The collector was still sampling disk writes, or was interrupted. Its samples are used.");
        }
    }

    private void add(CollectedObject sample) {
        long[] rates = sample.numbers("bytesPerSecond", HIGHEST_RATE);
        Optional<Integer> length = sample.integer("seconds", 1, LONGEST_INTERVAL_SECONDS);
        Optional<Instant> end = sample.time("time");
        if (rates.length != positions.size()) {
            sample.reject("bytesPerSecond", "a list with one rate for each of the " + positions.size() + " VMs");
        } else if (length.isPresent() && end.isPresent()) {
            start = start == null ? end.get().minusSeconds(length.get()) : start;
            seconds += length.get();
            samples.add(rates);
        }
    }

    /// Returns the samples of a VM, with its average in the intervals that lack it; empty if it has under half of them.
    Optional<WriteSamples> of(CollectedObject vm, boolean running) {
        if (start == null) {
            return Optional.empty();
        }
        int index = Objects.requireNonNull(positions.get(vm.path()));
        long[] rates = samples.stream().mapToLong(sample -> sample[index]).toArray();
        var known = Arrays.stream(rates).filter(rate -> rate >= 0).summaryStatistics();
        if (2 * known.getCount() < rates.length) {
            if (running) {
                unmeasured.add(vm.name());
            }
            return Optional.empty();
        }
        measured++;
        if (known.getCount() < rates.length) {
            partial.add(vm.name());
        }
        List<Integer> kilobytes = Arrays.stream(rates)
                .mapToObj(rate -> (int) Math.round((rate < 0 ? known.getAverage() : rate) / WriteSamples.KILOBYTE))
                .toList();
        return Optional.of(new WriteSamples(start, seconds, kilobytes));
    }

    /// Says what was measured, after all VMs were read.
    void addNotes() {
        if (start != null) {
            note.accept("The disk writes of " + Plural.grouped(measured, "VM") + " were measured for "
                    + Units.duration(Duration.ofMinutes(Math.round(seconds / 60.0))) + ", in "
                    + Plural.grouped(samples.size(), "sample") + ".");
        } else if (requested) {
            note.accept("The file has no sample of the disk writes. The first one takes 5 minutes.");
        }
        if (!partial.isEmpty()) {
            note.accept("Some write samples are missing for " + CollectedProblems.some(partial)
                    + ", as after a migration or checkpoint. The average of the VM is used for them.");
        }
        if (!unmeasured.isEmpty()) {
            note.accept("The disk writes of " + CollectedProblems.some(unmeasured) + " could not be measured for "
                    + "half of the time. A VM may have been off, or have a pass-through, new or moved disk.");
        }
    }
}
