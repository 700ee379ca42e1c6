package io.faultline.planning.assessment.figures;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.PrerequisiteFact.PoolHardware;
import io.faultline.advisor.facts.PrerequisiteFact.PoolRawCapacity;
import io.faultline.advisor.facts.PrerequisiteFact.SiteRecoveryUse;
import io.faultline.advisor.facts.PrerequisiteFact.StatedEnvironment;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.VmGroup;
import io.faultline.pool.RawLimits;
import java.util.List;

/// Describes what the technologies of a design require of its environment.
final class PrerequisiteFigures {

    private PrerequisiteFigures() {}

    static void addTo(DesignFigures figures) {
        CheckContext context = figures.context;
        figures.add(environment(context.values));
        if (context.isPooled()) {
            addPool(figures);
        }
        for (int index = 0; index < context.requirements.size(); index++) {
            Requirement requirement = context.requirements.get(index);
            if (requirement.uses(Technology.AZURE_SITE_RECOVERY)) {
                figures.addFor(index, siteRecovery(requirement.group(), context));
            }
        }
    }

    private static StatedEnvironment environment(DesignValues values) {
        Holdings stated = values.stated();
        return new StatedEnvironment(
                stated.azure(),
                stated.secondVolume(),
                stated.machinesApart() == Told.YES,
                stated.witness() == Told.YES,
                values.isYes(ScenarioField.SPARE_MEMORY_FOR_ONE_HOST),
                stated.betweenSites().isKnown(),
                stated.sharedVolumes().holds(count -> count > 0) == Told.YES,
                stated.processors().optional().stream()
                        .flatMap(List::stream)
                        .distinct()
                        .count());
    }

    private static void addPool(DesignFigures figures) {
        CheckContext context = figures.context;
        DesignValues values = context.values;
        Told drives = values.stated().localDrives();
        figures.add(new PoolHardware(
                drives == Told.UNKNOWN && values.given().has(ScenarioField.CAPACITY_DRIVES) ? Told.YES : drives,
                values.isStated(ScenarioField.CACHE_DRIVES),
                context.stated(ScenarioField.STORAGE_NETWORK),
                context.limit(ProductLimit.S2D_MINIMUM_NETWORK),
                context.limit(ProductLimit.S2D_MINIMUM_VERSION).toString()));
        if (values.isStated(ScenarioField.CAPACITY_DRIVES) && values.isStated(ScenarioField.CAPACITY_DRIVE_SIZE)) {
            RawLimits current = RawLimits.of(values.get(ScenarioField.WINDOWS));
            RawLimits newest = RawLimits.of(WindowsVersion.WS2025);
            context.design
                    .storage()
                    .pool()
                    .ifPresent(pool -> figures.add(new PoolRawCapacity(
                            pool.serverBytes(),
                            current.serverBytes(),
                            newest.serverBytes(),
                            pool.rawBytes(),
                            current.poolBytes(),
                            newest.poolBytes())));
        }
    }

    /// If there are guest clusters but no workload is of that kind, any workload may contain them.
    private static SiteRecoveryUse siteRecovery(VmGroup group, CheckContext context) {
        boolean unassigned = context.values.isYes(ScenarioField.GUEST_CLUSTERS)
                && context.design.groups().stream().noneMatch(other -> other.kind() == Workload.Kind.GUEST_CLUSTER);
        // The VMs of an inventory have their own disk sizes, and only those above the limit are left out.
        boolean perVm = context.values
                        .read()
                        .get(ScenarioField.LARGEST_DISK)
                        .equals(context.values.stated().get(ScenarioField.LARGEST_DISK))
                && context.values.read().has(ScenarioField.LARGEST_DISK);
        long largestDisk = !perVm
                ? context.stated(ScenarioField.LARGEST_DISK)
                : context.design.vms().stream()
                        .filter(vm -> vm.group() == group.index()
                                && vm.limitationFor(Technology.AZURE_SITE_RECOVERY)
                                        .isEmpty())
                        .mapToLong(vm -> vm.settings().traits().largestDiskBytes())
                        .max()
                        .orElse(0);
        return new SiteRecoveryUse(
                largestDisk,
                unassigned || group.kind() == Workload.Kind.GUEST_CLUSTER,
                group.technologies().containsValue(Technology.HYPER_V_REPLICA));
    }
}
