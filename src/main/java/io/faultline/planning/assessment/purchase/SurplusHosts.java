package io.faultline.planning.assessment.purchase;

import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.VCPUS;
import static io.faultline.advisor.ScenarioField.VM_COUNT;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;

import io.faultline.advisor.Technology;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.verdict.Change;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Says what a design would save if it licensed fewer of the hosts that it reuses.
public record SurplusHosts(CheckContext context, List<Change> changes) {

    /// Returns whether the bill licenses the owned hosts of a site, buys none, and knows their size and their load.
    public boolean licensesReusedHosts(boolean primary) {
        SiteHosts site = SiteHosts.of(context.design, changes, primary);
        return site.ifCounted(site.owned().size()) > 0
                && site.bought().isEmpty()
                && !CoreLicenses.areKept(site)
                && site.owned().stream().allMatch(host -> site.memory(host) > 0 && site.cores(host) > 0)
                && context.values.isStated(VM_MEMORY)
                && context.values.isStated(VCPUS);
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
                PurchaseNote.Kind.HOST_ADVICE,
                "Using only " + needed + " of the " + hosts + " would save " + saved + " core licenses.",
                "The bill licenses all " + hosts + ". With the VMs in scope, the design passes the same checks on the "
                        + needed + " that have the most memory"
                        + (context.topology.stretched() ? ", with equal sites" : "")
                        + (fewer.context.design.scenario().keepsHostFree() ? ", with one kept free for failover" : "")
                        + ", which would save " + saved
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
}
