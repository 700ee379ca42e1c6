package io.faultline.planning.assessment.purchase;

import io.faultline.planning.result.bill.BillLine;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Orders purchase lists without prices: by the amount of the most expensive kind of item, then of the next.
///
/// Parts in bulk count as servers, so that upgrading every host of a large cluster does not beat adding one. A
/// quantity that is not known counts as one. Witnesses and disputed licenses do not count.
public final class PurchaseOrder {

    public static final Comparator<List<BillLine>> CHEAPEST_FIRST =
            Comparator.comparing(PurchaseOrder::amounts, Arrays::compare);

    private static final long MEMORY_GB_PER_SERVER = 1024;
    private static final long STORAGE_GB_PER_SERVER = 100 * 1024;
    private static final long DATACENTER_PACKS_PER_SERVER = 64;
    private static final long AZURE_VMS_PER_SERVER = 50;

    /// What is compared, the most expensive first, with the [Piece#cost] class that it belongs to.
    private enum Measure {
        SITES(4),
        AZURE_ADOPTIONS(4),
        SERVERS(3),
        DATACENTER_PACKS(3),
        STANDARD_PACKS(3),
        HOSTS(3),
        PROJECTS(3),
        LINK_SPEED(2),
        ADAPTER_SPEED(2),
        STORAGE_GB(2),
        AZURE_VMS(2),
        MEMORY_GB(1),
        BACKUP_SERVICES(1);

        private final int costClass;

        Measure(int costClass) {
            this.costClass = costClass;
        }
    }

    private PurchaseOrder() {}

    /// Returns the cost class of the most expensive item, or 0. A cheaper list never has a higher class.
    public static int costClass(List<BillLine> purchases) {
        return measure(purchases).entrySet().stream()
                .filter(amount -> amount.getValue() > 0)
                .mapToInt(amount -> amount.getKey().costClass)
                .max()
                .orElse(0);
    }

    private static long[] amounts(List<BillLine> purchases) {
        Map<Measure, Long> amounts = measure(purchases);
        return Stream.of(Measure.values())
                .mapToLong(measure -> amounts.getOrDefault(measure, 0L))
                .toArray();
    }

    private static Map<Measure, Long> measure(List<BillLine> purchases) {
        Map<Measure, Long> total = new EnumMap<>(Measure.class);
        for (boolean primary : List.of(true, false)) {
            Map<Measure, Long> site = new EnumMap<>(Measure.class);
            purchases.stream()
                    .filter(purchase -> purchase.primarySite() == primary && purchase.ranked() > 0)
                    .forEach(purchase -> addTo(site, measure(purchase)));
            long bulk = site.getOrDefault(Measure.MEMORY_GB, 0L) / MEMORY_GB_PER_SERVER
                    + site.getOrDefault(Measure.STORAGE_GB, 0L) / STORAGE_GB_PER_SERVER
                    + site.getOrDefault(Measure.DATACENTER_PACKS, 0L) / DATACENTER_PACKS_PER_SERVER
                    + site.getOrDefault(Measure.AZURE_VMS, 0L) / AZURE_VMS_PER_SERVER;
            site.merge(Measure.SERVERS, bulk, Long::sum);
            addTo(total, site);
        }
        return total;
    }

    private static Map<Measure, Long> measure(BillLine purchase) {
        long count = purchase.ranked();
        long gigabytes = count * Math.max(1, purchase.sizes().bytes() >> 30);
        long speed = count * Math.max(1, purchase.sizes().bitsPerSecond() / 1_000);
        return switch (purchase.kind()) {
            case SECOND_SITE -> Map.of(Measure.SITES, count);
            case AZURE_ADOPTION -> Map.of(Measure.AZURE_ADOPTIONS, count);
            case HOST -> Map.of(Measure.SERVERS, count, Measure.HOSTS, count, Measure.MEMORY_GB, gigabytes);
            case PROCESSOR -> Map.of(Measure.SERVERS, Math.ceilDiv(count, HostPurchases.SOCKETS));
            case SHARED_STORAGE -> Map.of(Measure.SERVERS, 2L, Measure.STORAGE_GB, count * 1024);
            case DATACENTER_LICENSE -> Map.of(Measure.DATACENTER_PACKS, count);
            case STANDARD_LICENSE -> Map.of(Measure.STANDARD_PACKS, count);
            case APPLICATION_INSTANCE, PROJECT -> Map.of(Measure.PROJECTS, count);
            case WAN_LINK -> Map.of(Measure.LINK_SPEED, speed);
            case NETWORK_ADAPTER -> Map.of(Measure.ADAPTER_SPEED, speed);
            case CAPACITY_DRIVE, CACHE_DRIVE -> Map.of(Measure.STORAGE_GB, gigabytes);
            case STORAGE -> Map.of(Measure.STORAGE_GB, count * 1024);
            case AZURE_PROTECTION -> Map.of(Measure.AZURE_VMS, count);
            case MEMORY -> Map.of(Measure.MEMORY_GB, count);
            case BACKUP -> Map.of(Measure.BACKUP_SERVICES, count);
            case WITNESS, BOOT_DRIVE, SWITCH, CONVERSION_STORAGE, AZURE_RESOURCES, OWN -> Map.of();
        };
    }

    private static void addTo(Map<Measure, Long> total, Map<Measure, Long> amounts) {
        amounts.forEach((measure, amount) -> total.merge(measure, amount, Long::sum));
    }
}
