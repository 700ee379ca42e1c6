package io.faultline.planning.assessment.purchase;

import io.faultline.planning.design.DesignVolume;
import io.faultline.planning.design.HostStorage;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VendorUnits;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.PurchaseKind;
import java.util.Map;
import java.util.stream.Collectors;

/// The local and shared storage on the bill of a design. It is sized from the demand, so no rule checks it.
///
/// @param bytesByHost the capacity as bought, by the index of a host at the primary site
/// @param sharedBytes the capacity of a new SAN or file server at the primary site; 0 without one
public record OrderedStorage(Map<Integer, Long> bytesByHost, long sharedBytes) {

    public static OrderedStorage of(DesignResult result) {
        InfrastructureDesign design = result.design();
        var site = new StoragePurchases(SiteHosts.of(design, result.changes(), true), design.hostStorage());
        return new OrderedStorage(
                site.hosts()
                        .filter(host -> host.known() && site.isOrdered(host) && host.sizeBytes() > host.statedBytes())
                        .collect(Collectors.toUnmodifiableMap(
                                HostStorage::host,
                                host -> host.statedBytes() + site.terabytes(host) * VendorUnits.TERABYTE)),
                result.bill().lines().stream()
                        .filter(line -> line.kind() == PurchaseKind.SHARED_STORAGE && line.primarySite())
                        .mapToLong(line -> line.quantity() * VendorUnits.TERABYTE)
                        .sum());
    }

    public boolean isEmpty() {
        return bytesByHost.isEmpty() && sharedBytes == 0;
    }

    /// Returns whether it has room for the same design with another demand.
    public boolean holds(InfrastructureDesign grown) {
        return (sharedBytes == 0
                        || grown.volumes().stream()
                                        .mapToLong(DesignVolume::requiredBytes)
                                        .sum()
                                <= sharedBytes)
                && grown.hostStorage().stream()
                        .allMatch(
                                host -> host.requiredBytes() <= bytesByHost.getOrDefault(host.host(), Long.MAX_VALUE));
    }
}
