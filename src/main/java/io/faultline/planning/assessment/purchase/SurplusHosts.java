package io.faultline.planning.assessment.purchase;

import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.HOST_CORE_RESERVE;
import static io.faultline.advisor.ScenarioField.PEAK_CPU_CORES;
import static io.faultline.advisor.ScenarioField.VCPUS;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;

import io.faultline.advisor.Technology;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.verdict.Change;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// Estimates how many of the reused hosts that a bill licenses are needed, and says what fewer would save.
public record SurplusHosts(CheckContext context, List<Change> changes) {
    private static final int MINIMUM_HEADROOM_PERCENT = 20;

    /// Two nodes would have no redundancy while one is patched.
    private static final int FEWEST_NODES = 3;

    /// Returns how many hosts of a site carry its VMs with headroom, by memory and processors. Empty unless the bill
    /// licenses more reused hosts than that.
    public OptionalInt sufficientAt(boolean primary) {
        SiteHosts site = SiteHosts.of(context.design, changes, primary);
        if (site.owned().isEmpty()
                || CoreLicenses.areKept(site)
                || !site.bought().isEmpty()) {
            return OptionalInt.empty();
        }
        int running = runningHosts(site);
        int needed = context.topology.stretched() || !primary
                ? Math.max(2, running)
                : Math.max(context.topology.clustered() ? FEWEST_NODES : 2, running + context.spareHosts());
        return running > 0 && needed < site.ifCounted(site.owned().size())
                ? OptionalInt.of(needed)
                : OptionalInt.empty();
    }

    /// Returns what the same design saves on fewer hosts; empty if it needs as many licenses.
    ///
    /// @param sites true for the primary site and false for the second
    public Optional<PurchaseNote> savingOn(SurplusHosts fewer, List<Boolean> sites) {
        long saved = licenses(sites) - fewer.licenses(sites);
        if (saved <= 0) {
            return Optional.empty();
        }
        long needed = fewer.at(sites).mapToLong(site -> site.owned().size()).sum();
        String hosts = at(sites).mapToLong(site -> site.owned().size()).sum() + " reused hosts"
                + (sites.contains(true) ? "" : " at the second site");
        boolean suitsStandard = sites.contains(true)
                && !context.topology.stretched()
                && !context.values.isNo(DATACENTER_EDITION)
                && !context.isPooled()
                && !context.design.technologies().contains(Technology.STORAGE_REPLICA)
                && context.values.isStated(VM_COUNT)
                && context.values.get(VM_COUNT)
                        <= (needed - context.spareHosts()) * CoreLicenses.mostVmsForStandard(context.limits);
        return Optional.of(new PurchaseNote(
                PurchaseNote.Kind.HOSTS,
                "Using only " + needed + " of the " + hosts + " would save " + saved + " core licenses.",
                "The bill licenses all " + hosts + ". With the VMs in scope, the design passes the same checks on the "
                        + needed + " that have the most memory"
                        + (context.topology.stretched() ? ", with equal sites" : "") + ", which would save " + saved
                        + " core licenses."
                        + (suitsStandard ? " For this few VMs, compare Windows Server Standard too." : "")));
    }

    private Stream<SiteHosts> at(List<Boolean> sites) {
        return sites.stream().map(primary -> SiteHosts.of(context.design, changes, primary));
    }

    private long licenses(List<Boolean> sites) {
        return at(sites)
                        .flatMap(site -> CoreLicenses.of(site).stream())
                        .mapToLong(BillLine::quantity)
                        .sum()
                * CoreLicenses.CORES_PER_PACK;
    }

    /// Estimates how many of the smallest hosts carry the VMs after growth; 0 if a size is not known.
    private int runningHosts(SiteHosts site) {
        long memory = site.owned().stream().mapToLong(site::memory).min().orElse(0)
                - context.values.stated().hostReserveBytes(context.limits);
        int cores =
                site.owned().stream().mapToInt(site::cores).min().orElse(0) - context.values.count(HOST_CORE_RESERVE);
        if (memory <= 0 || cores <= 0 || !context.values.isStated(VM_MEMORY) || !context.values.isStated(VCPUS)) {
            return 0;
        }
        double forMemory = demand(site, context.stated(VM_MEMORY)) / (double) memory;
        double forVcpus = demand(site, context.values.count(VCPUS)) / context.vcpusPerCore() / cores;
        double forLoad = demand(site, context.values.count(PEAK_CPU_CORES)) / cores;
        int headroom = Math.clamp(context.policy().headroomPercent().orElse(0), MINIMUM_HEADROOM_PERCENT, 99);
        return (int) Math.ceil(Math.max(forMemory, Math.max(forVcpus, forLoad)) * 100 / (100 - headroom));
    }

    /// Returns the part of a total that a site must carry after growth.
    private double demand(SiteHosts site, long total) {
        return site.runsProduction() || context.design.groups().stream().allMatch(VmGroup::usesSecondSite)
                ? (double) context.grown(total)
                : context.shareOf(total, VmGroup::usesSecondSite);
    }
}
