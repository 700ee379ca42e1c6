package io.faultline.planning.assessment.purchase;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.HostStorage;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Asks for room on each owned host of a site. It does not ask for storage that is stated or already in use.
record LocalStorageNote(StoragePurchases storage) {

    Optional<PurchaseNote> create() {
        InfrastructureDesign design = storage.site().design();
        boolean primary = storage.site().primary();
        List<HostStorage> hosts = storage.hosts()
                .filter(host -> host.known() && (host.statedBytes() > 0 || !storage.isOrdered(host)))
                .filter(host -> !primary || !hasRoomToday(host))
                .toList();
        if (hosts.isEmpty()
                || (!primary
                        && (design.technologies().contains(Technology.STORAGE_REPLICA)
                                || !design.layout().second().cluster().isEmpty()
                                || isStatedForEach(hosts)))) {
            return Optional.empty();
        }
        List<String> amounts = new ArrayList<>();
        hosts.stream()
                .collect(Collectors.groupingBy(
                        host -> Units.storage(host.requiredBytes()), LinkedHashMap::new, Collectors.toList()))
                .forEach((size, alike) -> amounts.add(size + " on " + names(alike)));
        String detail = "Check that local storage has room for " + String.join("; ", amounts) + ", plus free space."
                + (primary ? "" : equalShares());
        if (!primary && hosts.stream().allMatch(host -> host.statedBytes() > 0)) {
            return Optional.of(new PurchaseNote(
                    PurchaseNote.Kind.EQUIPMENT,
                    "Check how the second site's storage is divided among its hosts.",
                    detail));
        }
        String total = Units.storage(
                hosts.stream().mapToLong(HostStorage::requiredBytes).sum());
        if (!primary && design.layout().stoppedDiskBytes() > 0) {
            return Optional.of(new PurchaseNote(
                    PurchaseNote.Kind.EQUIPMENT,
                    "Confirm " + total + " of second-site storage for the running VMs.",
                    detail + " This is for the running VMs; those that are off are not replicated."));
        }
        return Optional.of(new PurchaseNote(
                PurchaseNote.Kind.EQUIPMENT,
                "Confirm " + total + " of local storage at the " + (primary ? "primary" : "second") + " site.",
                detail));
    }

    /// Without an inventory, the names of the hosts are placeholders that the customer does not know.
    private String names(List<HostStorage> hosts) {
        SiteHosts site = storage.site();
        return hosts.size() == site.all().size()
                        && !site.design().scenario().actual().hasHostsAt(site.primary())
                ? (hosts.size() == 1 ? "the host" : "each host") + " at the " + (site.primary() ? "primary" : "second")
                        + " site"
                : storage.names(hosts);
    }

    /// The scenario states only the total of the site, so an order assumes that its hosts are alike.
    private String equalShares() {
        DesignValues values = storage.site().design().values();
        long owners =
                InputBounds.of(values.given(), ScenarioField.SECOND_SITE_HOSTS).figure();
        long total = InputBounds.of(values.given(), ScenarioField.SECOND_SITE_STORAGE)
                .figure();
        return owners > 1 && total > 0 && values.isProposed(ScenarioField.SECOND_SITE_STORAGE)
                ? " The purchases assume that each existing host has " + Units.storage(total / owners) + " today."
                : "";
    }

    /// Returns whether a host needs no more than the disks of the VMs that already run on it.
    private boolean hasRoomToday(HostStorage host) {
        InfrastructureDesign design = storage.site().design();
        long disks = design.vms().stream()
                .filter(vm -> vm.host() == host.host())
                .mapToLong(DesignVm::diskBytes)
                .sum();
        return !design.layout().esxi()
                && !design.hosts().get(host.host()).isNew()
                && design.values().given().told(ScenarioField.SHARED_STORAGE) != Told.YES
                && host.requiredBytes()
                        <= disks
                                + design.layout().stoppedDiskBytes()
                                        / storage.site().all().size();
    }

    /// Returns whether the stated storage of the site is that of one host, or an equal share of it suffices for each.
    private boolean isStatedForEach(List<HostStorage> hosts) {
        int owners = (storage.site().owned().isEmpty()
                        ? storage.site().all()
                        : storage.site().owned())
                .size();
        long share = hosts.stream().mapToLong(HostStorage::statedBytes).sum() / owners;
        return (owners == 1 && share > 0) || hosts.stream().allMatch(host -> host.requiredBytes() <= share);
    }
}
