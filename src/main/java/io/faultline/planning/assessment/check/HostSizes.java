package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.util.LongSummaryStatistics;
import java.util.function.ToLongFunction;

/// The memory of the hosts at one site of a design, which differs between hosts only if they are from an inventory.
public record HostSizes(InfrastructureDesign design, boolean primarySite) {

    public ScenarioField<Long> field() {
        return primarySite ? HOST_MEMORY : SECOND_SITE_HOST_MEMORY;
    }

    /// Returns whether the hosts are from an inventory.
    public boolean areListed() {
        return design.scenario().actual().hasHostsAt(primarySite);
    }

    /// Returns the size from which an upgrade starts.
    public long smallest() {
        // Hosts report up to 1 GB less than is installed.
        return areListed() ? sizes(DesignHost::memoryBytes).getMin() + (1L << 30) : design.get(field());
    }

    /// Returns `3 hosts of 512 GB` or `3 hosts of 256 GB to 1 TB`.
    public String describe() {
        LongSummaryStatistics sizes = sizes(DesignHost::memoryBytes);
        String smallest = Phrases.size(sizes.getMin());
        String largest = Phrases.size(sizes.getMax());
        return Plural.of(sizes.getCount(), "host") + " of " + smallest
                + (smallest.equals(largest) ? "" : " to " + largest);
    }

    /// Returns the change after which every host has at least this much memory.
    public Change upgrade(long bytes) {
        String where = primarySite ? "" : " at the second site";

        long smaller = design.hosts().stream()
                .filter(host -> host.primarySite() == primarySite && host.memoryBytes() < bytes)
                .count();
        boolean unknown = !design.values().isStated(field());
        String hosts =
                !areListed() || (smaller == sizes(DesignHost::memoryBytes).getCount() && !unknown)
                        ? "each host" + where
                        : (unknown ? "each host" : "the " + Plural.of(smaller, "host")) + where + " with less than "
                                + Phrases.size(bytes);
        return Change.of(
                Piece.MEMORY, "Upgrade " + hosts + " to " + Phrases.size(bytes) + " of memory", field(), bytes);
    }

    public LongSummaryStatistics sizes(ToLongFunction<DesignHost> size) {
        return design.hosts().stream()
                .filter(host -> host.primarySite() == primarySite)
                .mapToLong(size)
                .summaryStatistics();
    }
}
