package io.faultline.assessment.purchase;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.design.HostStorage;
import io.faultline.design.InfrastructureDesign;
import io.faultline.design.StorageLayout;
import io.faultline.design.VendorUnits;
import io.faultline.result.verdict.Change;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Completes the ranked [Purchases] for an order: storage per host, boot drives, switches and conversion space.
public final class PurchaseList {

    private PurchaseList() {}

    /// Returns everything that must be bought, by site and kind.
    ///
    /// @param changes the required changes that the design was built with
    public static List<Purchase> of(InfrastructureDesign design, List<Change> changes) {
        List<Purchase> list = new ArrayList<>(Purchases.of(design, changes));
        List<HostStorage> storage = design.hostStorage();
        for (boolean primary : List.of(true, false)) {
            SiteHosts site = SiteHosts.of(design, changes, primary);
            addHostStorage(list, new StoragePurchases(site, storage));
            if (!site.bought().isEmpty()) {
                list.add(unranked(
                        PurchaseKind.BOOT_DRIVE,
                        primary,
                        site.ifCounted(2L * site.bought().size()),
                        "480 GB SSD, a mirrored pair per host",
                        "Enter a price of 0 if the price of the host includes them."));
            }
            addSwitches(list, site);
        }
        if (design.conversionBytes() > 0) {
            long terabytes = design.values().isStated(ScenarioField.VM_STORAGE)
                    ? VendorUnits.terabytes(design.conversionBytes())
                    : 0;
            list.add(unranked(
                    PurchaseKind.CONVERSION_STORAGE,
                    true,
                    terabytes,
                    "Temporary space for the disks converted from VMware",
                    "Hyper-V cannot use the present datastores. Unallocated or borrowed space will do, and converting one datastore at a time needs less. "
                            + StoragePurchases.unitNote(terabytes)));
        }
        list.sort(Purchase.BY_SITE_AND_KIND);
        return List.copyOf(list);
    }

    /// Returns the lines that order a known usable capacity.
    public static Stream<Purchase> storage(InfrastructureDesign design, List<Change> changes) {
        return of(design, changes).stream()
                .filter(Purchase::isQuantified)
                .filter(line -> line.kind() == PurchaseKind.STORAGE || line.kind() == PurchaseKind.SHARED_STORAGE);
    }

    /// Replaces the total of the second site with the share of each host. Replicated volumes remain one line.
    private static void addHostStorage(List<Purchase> list, StoragePurchases storage) {
        if (storage.site().primary()) {
            list.addAll(storage.list("Local RAID, usable capacity"));
        } else if (!storage.site().design().technologies().contains(Technology.STORAGE_REPLICA)) {
            Optional<Purchase> total = list.stream()
                    .filter(line -> line.kind() == PurchaseKind.STORAGE && !line.primarySite())
                    .findFirst();
            List<Purchase> shares = storage.list(total.map(Purchase::pricedAs).orElse("Local RAID, usable capacity"));
            if (!shares.isEmpty()) {
                total.ifPresent(list::remove);
                list.addAll(shares);
            }
        }
    }

    /// A new cluster, a new site and a faster host network need switches. Other hosts use the present ones.
    private static void addSwitches(List<Purchase> list, SiteHosts site) {
        InfrastructureDesign design = site.design();
        boolean cluster = site.runsProduction()
                ? design.topology().clustered()
                : design.topology().clustered() && design.technologies().contains(Technology.STORAGE_REPLICA);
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
        list.add(unranked(
                PurchaseKind.SWITCH,
                site.primary(),
                switches,
                LinkSizing.format(design.get(ScenarioField.STORAGE_NETWORK))
                        + (design.values().isYes(ScenarioField.RDMA) ? ", for RDMA" : "") + ", "
                        + Plural.of(ports, "host port") + " plus uplinks",
                (switchless
                                ? "Two nodes can instead be cabled directly for storage (switchless), with further adapters for VM traffic. "
                                : "")
                        + (newSite ? "" : "Enter a price of 0 if your switches have these ports free.")));
    }

    private static Purchase unranked(
            PurchaseKind kind, boolean primarySite, long quantity, String specification, String note) {
        return new Purchase(kind, primarySite, quantity, 0, specification, note.strip(), false, 0, specification);
    }
}
