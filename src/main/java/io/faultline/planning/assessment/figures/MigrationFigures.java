package io.faultline.planning.assessment.figures;

import static io.faultline.advisor.ScenarioField.AUTHENTICATION;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.DRAIN_WINDOW;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.MEMORY_WRITES;
import static io.faultline.advisor.ScenarioField.OWN_MIGRATION_NETWORK;
import static io.faultline.advisor.ScenarioField.PERFORMANCE_OPTION;
import static io.faultline.advisor.ScenarioField.REFS;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.HostDrain;
import io.faultline.advisor.facts.MigrationLoad;
import io.faultline.advisor.facts.MigrationSetup;
import io.faultline.copying.MigrationPolicy;
import io.faultline.fabric.MigrationPerformance;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.PlanningValues;
import io.faultline.planning.design.StorageLayout;
import java.util.Arrays;
import java.util.Optional;

/// Calculates the bandwidth and the drain time of live migration.
final class MigrationFigures {

    private static final int STANDALONE_MIGRATIONS = 2;

    private final CheckContext context;

    private MigrationFigures(CheckContext context) {
        this.context = context;
    }

    static void addTo(DesignFigures figures) {
        new MigrationFigures(figures.context).calculate(figures);
    }

    private void calculate(DesignFigures figures) {

        if (!context.any(requirement -> requirement.uses(Technology.LIVE_MIGRATION))) {
            return;
        }
        figures.add(new MigrationSetup(
                context.values.stated().get(AUTHENTICATION).map(Enum::name).orElse(""),
                context.values.stated().get(PERFORMANCE_OPTION).equals(Optional.of(MigrationPerformance.SMB))
                        && context.values.get(WINDOWS).hasMigrationPerformance(),
                context.values.isYes(REFS),
                context.values.isYes(OWN_MIGRATION_NETWORK)));
        long single = LinkSizing.withHeadroom(context.stated(MEMORY_WRITES), context.limits);
        figures.add(new MigrationLoad(
                context.values.get(STORAGE_NETWORK),
                context.values.isStated(STORAGE_NETWORK),
                context.stated(BETWEEN_SITES),
                context.stated(MEMORY_WRITES),
                single,
                Math.max(context.limit(ProductLimit.LIVE_MIGRATION_MINIMUM_NETWORK), single * concurrentMigrations()),
                (long) (MigrationPolicy.HYPER_V.bytesPerSecond() * Byte.SIZE)));
        figures.add(drain(), requirement -> requirement.need() == Need.PLANNED_HOST_MAINTENANCE);
    }

    private HostDrain drain() {
        boolean local = context.topology.storage() == StorageLayout.Kind.LOCAL_DISKS;
        boolean memory = context.design.totals().memory(_ -> true).complete();
        boolean disks = local && context.values.isStated(VM_STORAGE);
        long[] copied = new long[context.design.hosts().size()];
        for (DesignVm vm : context.design.vms()) {
            copied[vm.host()] += (memory ? vm.memoryBytes() : 0) + (disks ? vm.diskBytes() : 0);
        }
        boolean known = context.values.isStated(HOSTS) && context.values.isStated(STORAGE_NETWORK);
        // Without an inventory, the fullest host is only known to have at least an equal share.
        long fullest = context.design.hasActualVms()
                ? Arrays.stream(copied).max().orElse(0)
                : Arrays.stream(copied).sum()
                        / context.design.hostIndexes(DesignHost::runsProduction).size();
        long bytes = known ? fullest : 0;
        var window = CopyWindow.of(context, DRAIN_WINDOW, ProductLimit.DRAIN_WINDOW);
        boolean sized = memory && disks == local;
        long fitting = known && !sized ? window.bytesAt(context.values.get(STORAGE_NETWORK) / Byte.SIZE) : 0;
        long speed = !known && sized && context.values.isStated(HOSTS) ? window.speedFor(fullest) : 0;
        return new HostDrain(
                bytes,
                known && sized,
                Math.min(
                        Integer.MAX_VALUE,
                        Math.ceilDiv(bytes * Byte.SIZE, Math.max(1, context.values.get(STORAGE_NETWORK)))),
                window.seconds(),
                window.assumed(),
                fitting,
                speed,
                fitting > 0
                        ? PlanningValues.ratio(plannedDrainBytes(local), fitting)
                        : PlanningValues.ratio(speed, context.values.get(STORAGE_NETWORK)));
    }

    private long plannedDrainBytes(boolean withDisks) {
        long disks = Math.max(context.design.totals().leastDiskBytes(_ -> true), context.planning.diskBytes(_ -> true));
        return (context.planning.memoryBytes(_ -> true) + (withDisks ? disks : 0))
                / context.design.hostIndexes(DesignHost::runsProduction).size();
    }

    /// Returns how many live migrations of one host share its network by default. The hosts of an inventory may be
    /// loaded unevenly, so that VM load balancing moves a VM at the same time.
    private int concurrentMigrations() {
        ClusterProperty limit = ClusterProperty.MAXIMUM_PARALLEL_MIGRATIONS;
        int usual = context.topology.clustered() && limit.existsOn(context.values.get(WINDOWS))
                ? context.design.clusterSettings().get(limit)
                : STANDALONE_MIGRATIONS;
        return context.design.scenario().actual().hasHostsAt(true) ? Math.max(2, usual) : usual;
    }
}
