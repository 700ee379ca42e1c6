package io.faultline.advisor.writes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The measured writes of each group of an inventory whose VMs were all measured. Thread-safe.
public final class GroupSamples {
    public static final GroupSamples NONE = new GroupSamples(Map.of());

    private final Map<Integer, WriteSeries> byGroup;

    /// Many designs replicate the same groups, and share their sum with its replays.
    private final Map<List<Integer>, WriteSeries> sums = new ConcurrentHashMap<>();

    /// Creates the samples.
    ///
    /// @param byGroup by the index of the workload; all of one period and interval
    public GroupSamples(Map<Integer, WriteSeries> byGroup) {
        this.byGroup = Map.copyOf(byGroup);
    }

    /// Returns what some groups wrote together; empty unless each of them was measured.
    public Optional<WriteSeries> of(List<Integer> groups) {
        return groups.isEmpty() || !byGroup.keySet().containsAll(groups)
                ? Optional.empty()
                : Optional.of(sums.computeIfAbsent(
                        groups,
                        _ -> WriteSeries.sum(groups.stream().map(byGroup::get).toList())));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GroupSamples samples && byGroup.equals(samples.byGroup);
    }

    @Override
    public int hashCode() {
        return byGroup.hashCode();
    }
}
