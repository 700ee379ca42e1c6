package io.faultline.planning.assessment.purchase;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.planning.design.HostStorage;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VendorUnits;
import io.faultline.planning.result.bill.Bill;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.BillLine.Sizes;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.verdict.Change;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Completes the ranked [Purchases] for an order: storage per host, boot drives, switches, conversion space and
/// Azure resources.
public final class PurchaseList {

    /// Storage keeps one price per TB, whatever a host needs.
    private static final String LOCAL_RAID = PurchaseKind.STORAGE.priceName("Local RAID, usable capacity");

    private PurchaseList() {}

    /// Returns the bill of a design.
    ///
    /// @param changes the required changes that the design was built with
    /// @param facts the figures that the design rules judged
    /// @param savings what the design would save on fewer hosts
    public static Bill bill(
            InfrastructureDesign design, List<Change> changes, List<DesignFact> facts, List<PurchaseNote> savings) {
        List<BillLine> lines = of(design, changes);
        return new Bill(
                lines,
                Stream.concat(savings.stream(), PurchaseNotes.of(design, changes, facts, lines).stream())
                        .toList());
    }

    /// Returns everything that must be bought, by site and kind.
    public static List<BillLine> of(InfrastructureDesign design, List<Change> changes) {
        List<BillLine> list = new ArrayList<>(Purchases.of(design, changes));
        List<HostStorage> storage = design.hostStorage();
        for (SiteHosts site : SiteHosts.both(design, changes)) {
            addHostStorage(list, new StoragePurchases(site, storage));
            if (!site.bought().isEmpty()) {
                long drives = site.ifCounted(2L * site.bought().size());
                Sizes sizes = Sizes.ofDrive(480_000_000_000L, "480 GB, SSD");
                list.add(site.line(PurchaseKind.BOOT_DRIVE, drives, sizes, "480 GB SSD, a mirrored pair per host", "")
                        .withRanked(0)
                        .withPriceHint("Enter a price of 0 if the price of the host includes them."));
            }
            addSwitches(list, site);
            if (site.primary() && design.conversionBytes() > 0) {
                list.add(conversionStorage(site));
            }
        }
        if (list.stream().anyMatch(line -> line.kind() == PurchaseKind.AZURE_PROTECTION)) {
            list.add(azureResources());
        }
        list.sort(Purchases.BY_SITE_AND_KIND);
        return List.copyOf(list);
    }

    /// The fee of Site Recovery covers none of what the replicas use in Azure.
    private static BillLine azureResources() {
        String text = "Replica storage, transactions, networking and test failovers";
        String note = "Azure VMs are charged while they run, after a failover or in a test.";
        return BillLine.of(PurchaseKind.AZURE_RESOURCES, BillLine.Site.AZURE, 1, Sizes.NONE, text, note)
                .withRanked(0)
                .withPriceHint("Enter the monthly estimate of the Azure pricing calculator.");
    }

    private static BillLine conversionStorage(SiteHosts site) {
        boolean known = site.design().values().isStated(ScenarioField.VM_STORAGE);
        long terabytes = known ? VendorUnits.terabytes(site.design().conversionBytes()) : 0;
        String text = "Temporary space for the disks converted from VMware";
        String note = "Hyper-V cannot use the present datastores. Unallocated or borrowed space will do, and "
                + "converting one datastore at a time needs less. " + StoragePurchases.unitNote(terabytes);
        return site.line(PurchaseKind.CONVERSION_STORAGE, terabytes, Sizes.NONE, text, note)
                .withRanked(0);
    }

    /// Returns the lines that order a known usable capacity.
    public static Stream<BillLine> storage(InfrastructureDesign design, List<Change> changes) {
        return of(design, changes).stream()
                .filter(BillLine::isQuantified)
                .filter(line -> line.kind() == PurchaseKind.STORAGE || line.kind() == PurchaseKind.SHARED_STORAGE);
    }

    /// Replaces the total of the second site with the share of each host. Replicated volumes remain one line.
    private static void addHostStorage(List<BillLine> list, StoragePurchases storage) {
        if (storage.site().primary()) {
            list.addAll(storage.list(LOCAL_RAID));
        } else if (!storage.site().design().technologies().contains(Technology.STORAGE_REPLICA)) {
            Optional<BillLine> total = list.stream()
                    .filter(line -> line.kind() == PurchaseKind.STORAGE && !line.primarySite())
                    .findFirst();
            List<BillLine> shares = storage.list(total.map(BillLine::pricedAs).orElse(LOCAL_RAID));
            if (!shares.isEmpty()) {
                total.ifPresent(list::remove);
                list.addAll(shares);
            }
        }
    }

    /// A new cluster, a new site and a faster host network need switches. Other hosts use the present ones.
    private static void addSwitches(List<BillLine> list, SiteHosts site) {
        InfrastructureDesign design = site.design();
        boolean cluster = design.topology().clustered()
                && (site.runsProduction() || design.technologies().contains(Technology.STORAGE_REPLICA));
        boolean newSite = !site.primary() && design.values().isProposed(ScenarioField.SECOND_SITE);
        boolean newAdapters = list.stream()
                .anyMatch(line -> line.kind() == PurchaseKind.NETWORK_ADAPTER && line.primarySite() == site.primary());
        boolean newCluster =
                cluster && site.owned().size() < 2 && !site.bought().isEmpty();
        if (site.all().isEmpty() || !(newCluster || newSite || newAdapters)) {
            return;
        }
        boolean switchless = design.storage().kind() == StorageLayout.Kind.POOL
                && cluster
                && !design.topology().stretched()
                && site.all().size() == 2;
        int switches = cluster || site.all().size() > 1 ? 2 : 1;
        int ports = site.all().size() * HostPurchases.ADAPTERS / switches;
        long speed = design.get(ScenarioField.STORAGE_NETWORK);
        String text = LinkSizing.format(speed) + (design.values().isYes(ScenarioField.RDMA) ? ", for RDMA" : "") + ", "
                + Plural.of(ports, "host port") + " plus uplinks";
        String note = switchless
                ? "Two nodes can instead be cabled directly for storage (switchless), with further adapters for VM traffic."
                : "";
        list.add(site.line(PurchaseKind.SWITCH, switches, Sizes.ofSpeed(speed), text, note)
                .withRanked(0)
                .withPriceHint(newSite ? "" : "Enter a price of 0 if your switches have these ports free."));
    }
}
