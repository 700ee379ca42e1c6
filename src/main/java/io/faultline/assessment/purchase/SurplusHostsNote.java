package io.faultline.assessment.purchase;

import static io.faultline.advisor.ScenarioField.HOST_CORE_RESERVE;
import static io.faultline.advisor.ScenarioField.PEAK_CPU_CORES;
import static io.faultline.advisor.ScenarioField.VCPUS;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Technology;
import io.faultline.assessment.check.CheckContext;
import io.faultline.result.bill.PurchaseKind;
import io.faultline.result.bill.PurchaseNote;
import java.util.Optional;

/// Warns when licenses are bought for at least twice as many reused hosts as the VMs need. It sizes nothing.
final class SurplusHostsNote {

    private static final int MINIMUM_HEADROOM_PERCENT = 20;
    private static final int MOST_VMS_FOR_STANDARD = 10;

    private SurplusHostsNote() {}

    static Optional<Long> sufficientHosts(SiteHosts site) {
        if (CoreLicenses.areKept(site) || !site.bought().isEmpty()) {
            return Optional.empty();
        }
        var context = new CheckContext(site.design(), ProductLimits.shipped());
        // These designs also need hosts for drives, for the other site or for second instances.
        if (context.isPooled()
                || context.topology.stretched()
                || site.design().technologies().contains(Technology.APPLICATION_AVAILABILITY)) {
            return Optional.empty();
        }
        long running = runningHosts(site, context);
        long needed = Math.max(2, running + context.spareHosts());
        long licensed = site.ifCounted(site.owned().size());
        return running == 0 || 2 * needed > licensed ? Optional.empty() : Optional.of(needed);
    }

    static Optional<PurchaseNote> of(SiteHosts site) {
        return sufficientHosts(site).flatMap(needed -> of(site, needed));
    }

    private static Optional<PurchaseNote> of(SiteHosts site, long needed) {
        var context = new CheckContext(site.design(), ProductLimits.shipped());
        long running = runningHosts(site, context);
        long licensed = site.owned().size();
        boolean suitsStandard = context.values.isStated(VM_COUNT)
                && context.values.get(VM_COUNT) <= running * MOST_VMS_FOR_STANDARD
                && !site.design().technologies().contains(Technology.STORAGE_REPLICA);
        return CoreLicenses.of(site)
                .map(line -> create(licensed, needed, suitsStandard && line.kind() == PurchaseKind.DATACENTER_LICENSE));
    }

    private static PurchaseNote create(long licensed, long needed, boolean standard) {
        return new PurchaseNote(
                PurchaseNote.Kind.HOSTS,
                "Licenses for " + licensed + " hosts: consider " + needed + (standard ? ", or Standard." : " hosts."),
                "The bill licenses all " + licensed + " reused hosts, but by memory and processors about " + needed
                        + " may suffice for the running VMs in scope. Before ordering, compare with fewer hosts"
                        + (standard ? " or with Windows Server Standard." : "."));
    }

    /// Estimates how many of the smallest hosts carry the VMs after growth; 0 if a size is not known.
    private static long runningHosts(SiteHosts site, CheckContext context) {
        long memory = site.owned().stream().mapToLong(site::memory).min().orElse(0)
                - context.values.stated().hostReserveBytes(context.limits);
        int cores =
                site.owned().stream().mapToInt(site::cores).min().orElse(0) - context.values.count(HOST_CORE_RESERVE);
        if (memory <= 0 || cores <= 0 || !context.values.isStated(VM_MEMORY) || !context.values.isStated(VCPUS)) {
            return 0;
        }
        double forMemory = (double) context.grown(context.stated(VM_MEMORY)) / (double) memory;
        double forVcpus = (double) context.grown(context.values.count(VCPUS)) / context.vcpusPerCore() / cores;
        double forLoad = (double) context.grown(context.values.count(PEAK_CPU_CORES)) / cores;
        int headroom = Math.clamp(context.policy().headroomPercent().orElse(0), MINIMUM_HEADROOM_PERCENT, 99);
        return (long) Math.ceil(Math.max(forMemory, Math.max(forVcpus, forLoad)) * 100 / (100 - headroom));
    }
}
