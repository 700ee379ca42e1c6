package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.ChangeSite;
import io.faultline.planning.result.verdict.ChangeSubject;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.ToLongFunction;

/// The size of the hosts at one site of a design, which differs between hosts only if they are from an inventory.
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
        if (areOrderedWithSite()) {
            return orderWith(Piece.MEMORY, Phrases.size(bytes) + " of memory", field(), bytes);
        }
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

    /// Returns the change after which every host has this many cores.
    public Change equipWithCores(int cores) {
        ScenarioField<Integer> field = primarySite ? ScenarioField.HOST_CORES : ScenarioField.SECOND_SITE_HOST_CORES;
        String where = primarySite ? "" : " at the second site";
        return areOrderedWithSite()
                ? orderWith(Piece.PROCESSORS, cores + " cores", field, cores)
                : Change.of(Piece.PROCESSORS, "Equip each host" + where + " with " + cores + " cores", field, cores);
    }

    /// A site that does not exist yet has no hosts to upgrade, even if the scenario describes them.
    private boolean areOrderedWithSite() {
        return !primarySite && design.values().isProposed(ScenarioField.SECOND_SITE);
    }

    private static <T> Change orderWith(Piece piece, String part, ScenarioField<T> field, T value) {
        return new Change(
                piece,
                "Order each host for the second site with " + part,
                List.of(),
                new ChangeSubject(ChangeKind.HOSTS, ChangeSite.SECOND, field.key()),
                Holdings.UNKNOWN.with(field, value),
                List.of());
    }

    public LongSummaryStatistics sizes(ToLongFunction<DesignHost> size) {
        return design.hosts().stream()
                .filter(host -> host.primarySite() == primarySite)
                .mapToLong(size)
                .summaryStatistics();
    }
}
