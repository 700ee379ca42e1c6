package io.faultline.planning.assessment.purchase;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.HostStorage;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.design.VendorUnits;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the storage that the hosts of one site lack. Hosts that need the same amount share a line.
///
/// @param storage of all hosts of the design
record StoragePurchases(SiteHosts site, List<HostStorage> storage) {

    /// Returns a sentence on the unit of a quantity; empty if that is unknown.
    static String unitNote(long terabytes) {
        return terabytes == 0 ? "" : "The quantity is in decimal TB, as vendors sell it.";
    }

    /// Returns whether the storage of a host is ordered, as far as it is not stated.
    boolean isOrdered(HostStorage host) {
        return host.statedBytes() > 0
                ? host.known() || isSiteOrdered()
                : isSiteOrdered()
                        || site.bought().contains(site.design().hosts().get(host.host()));
    }

    private boolean lacksStorage(HostStorage host) {
        return isOrdered(host) && host.sizeBytes() > host.statedBytes();
    }

    private boolean isSiteOrdered() {
        return !site.primary() && site.design().values().isProposed(ScenarioField.SECOND_SITE_STORAGE);
    }

    Stream<HostStorage> hosts() {
        return storage.stream()
                .filter(host -> host.usedBytes() > 0
                        && site.design().hosts().get(host.host()).primarySite() == site.primary());
    }

    /// Returns the lines, whose price per TB has the given key.
    List<BillLine> list(String pricedAs) {
        boolean shared =
                !site.primary() && !site.design().layout().second().cluster().isEmpty();
        return hosts()
                .filter(this::lacksStorage)
                .collect(Collectors.groupingBy(
                        host -> shared ? List.of() : List.of(terabytes(host), host.statedBytes() > 0),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(alike -> line(alike, shared, pricedAs))
                .toList();
    }

    long terabytes(HostStorage host) {
        return host.known() || isSiteOrdered() ? VendorUnits.terabytes(host.sizeBytes() - host.statedBytes()) : 0;
    }

    private BillLine line(List<HostStorage> alike, boolean shared, String pricedAs) {
        long total = alike.stream().mapToLong(this::terabytes).sum();
        long each = terabytes(alike.getFirst());
        String more = alike.getFirst().statedBytes() > 0 ? " more" : "";
        String specification = shared
                ? (total == 0 ? "Space" : total + " TB" + more + " usable") + " for the replicas on "
                        + site.design().layout().second().cluster()
                : (each == 0 ? "Local RAID" : each + " TB" + more + " usable, local RAID,") + " in " + names(alike)
                        + (isAdded(alike) ? " (new)" : "");
        LongSummaryStatistics required =
                alike.stream().mapToLong(HostStorage::requiredBytes).summaryStatistics();
        String content = alike.getFirst().known()
                ? (shared
                                ? "The cluster stores " + Units.storage(required.getSum())
                                : (alike.size() == 1 ? names(alike) + " stores " : "A host stores up to ")
                                        + Units.storage(required.getMax()))
                        + contents() + ". "
                : "The size of these VMs' disks is not specified. ";
        String note = content + unitNote(total) + (shared ? "" : assumedShares());
        return site.line(PurchaseKind.STORAGE, total, BillLine.Sizes.NONE, specification, note)
                .withRanked(0)
                .withPricedAs(pricedAs);
    }

    /// Returns whether the hosts are added to a site that has some already.
    private boolean isAdded(List<HostStorage> hosts) {
        return !site.owned().isEmpty()
                && hosts.stream()
                        .allMatch(host ->
                                site.bought().contains(site.design().hosts().get(host.host())));
    }

    private String assumedShares() {
        return !site.design().hasActualVms()
                        && hosts().filter(this::lacksStorage)
                                        .map(this::terabytes)
                                        .distinct()
                                        .count()
                                > 1
                ? " The hosts differ because of assumed VM sizes. Divide their total to suit the real VMs."
                : "";
    }

    String names(List<HostStorage> hosts) {
        if (hosts.size() > 3 && hosts.size() == site.all().size()) {
            return "each host at the " + (site.primary() ? "primary" : "second") + " site";
        }
        return (hosts.size() > 1 ? "each of " : "")
                + Phrases.list(hosts.stream()
                        .map(host -> site.design().hosts().get(host.host()).name())
                        .toList());
    }

    private String contents() {
        InfrastructureDesign design = site.design();
        ReplicaTarget target = site.primary() ? ReplicaTarget.LOCAL_HOST : ReplicaTarget.SECONDARY_SITE;
        boolean points = design.replicatesTo(target) && design.values().count(ScenarioField.RECOVERY_POINTS) > 0;
        boolean sized = new StorageDemand(design)
                .sustainedWrites(group -> group.replicaTarget() == target)
                .complete();
        List<String> parts = new ArrayList<>();
        if (site.primary() && design.replicatesTo(target)) {
            parts.add("replicas");
        }
        if (points && sized) {
            parts.add("recovery points");
        }
        if (design.values().count(ScenarioField.GROWTH_PERCENT) > 0) {
            parts.add("growth");
        }
        return (parts.isEmpty() ? "" : ", including " + Phrases.list(parts))
                + (points && !sized ? ". Recovery points need more, depending on the write rate" : "");
    }
}
