package io.faultline.planning.search.sizing;

import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.USABLE_CAPACITY;

import io.faultline.advisor.PoolSize;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.DesignVolume;
import io.faultline.planning.design.HostStorage;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VendorUnits;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.bill.Bill;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.hardware.CapacitySum;
import io.faultline.planning.result.hardware.CapacitySum.Resource;
import io.faultline.planning.result.hardware.HardwareText;
import io.faultline.planning.result.hardware.PoolBreakdown;
import io.faultline.planning.result.hardware.StorageChain;
import io.faultline.planning.result.hardware.StorageChain.Kind;
import io.faultline.planning.result.hardware.StorageChain.Step;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Traces the storage of one site from its data to the lines of the bill. It sizes nothing itself.
public final class StorageChainBuilder {

    /// Less than this is left over from dividing a total among VMs or hosts.
    private static final long REMAINDER = 1L << 30;

    private final InfrastructureDesign design;
    private final Bill bill;
    private final boolean primary;
    private final StorageDemand demand;
    private final CapacitySums sums;
    private final long ordered;
    private final List<Step> steps = new ArrayList<>();

    private StorageChainBuilder(InfrastructureDesign design, Bill bill, boolean primary) {
        this.design = design;
        this.bill = bill;
        this.primary = primary;
        demand = new StorageDemand(design);
        sums = new CapacitySums(design);
        ordered = VendorUnits.TERABYTE
                * quantity(line -> line.primarySite() == primary
                        && (line.kind() == PurchaseKind.STORAGE || line.kind() == PurchaseKind.SHARED_STORAGE));
    }

    /// Returns the chain of each site whose data has a known size, the primary site first.
    public static List<StorageChain> of(InfrastructureDesign design, Bill bill) {
        return design.technologies().isEmpty()
                ? List.of()
                : Stream.of(true, false)
                        .flatMap(primary -> new StorageChainBuilder(design, bill, primary).build().stream())
                        .toList();
    }

    private Optional<StorageChain> build() {
        if (primary) {
            return design.storage().kind() == StorageLayout.Kind.LOCAL_DISKS ? onHosts() : onVolumes();
        }
        boolean wholeVolumes =
                design.topology().stretched() || design.technologies().contains(Technology.STORAGE_REPLICA);
        return wholeVolumes ? replicatedVolumes() : onHosts();
    }

    private Optional<StorageChain> onVolumes() {
        long size = demand.sharedBytes();
        if (size == 0) {
            return Optional.empty();
        }
        List<DesignVolume> volumes = design.volumes();
        boolean existing = volumes.getFirst().existing();
        Optional<PoolBreakdown> drives = PoolBreakdown.of(design).filter(PoolBreakdown::used);
        long capacity = drives.map(pool -> pool.pool().usableBytes()).orElse(size);
        boolean extended = demand.extendsVolumes();
        CapacitySum sum =
                sums.sum(Resource.STORAGE, design.storage().totalBytes(), 0, 0, !existing || extended, capacity);
        add(Kind.DATA, design.values().isStated(USABLE_CAPACITY) ? "Required today" : "VM disks today", sum.today());
        addAllowances(sum);

        String count = Plural.of(volumes.size(), existing && !extended ? "existing volume" : "volume");
        if (design.storage().kind() == StorageLayout.Kind.POOL) {
            design.storage().pool().ifPresent(pool -> addResiliency(pool, sum));
            String layout = "The pool has " + count + " with " + StorageChain.binary(size, sum) + " in total. ";
            return chain(sum, layout + drives.map(pool -> addDrives(pool, sum)).orElse("Its drives are not sized."));
        }
        if (existing && ordered == 0) {
            long owned = demand.existingSharedBytes();
            if (extended) {
                add(Kind.ROUNDING, count + ", extended", size);
            }
            add(Kind.EXISTING, extended || owned > size ? "Existing volumes" : count, owned);
            return chain(sum, shortage(sum, owned) + (extended ? "The bill does not include the extension." : ""));
        }
        add(Kind.ROUNDING, Plural.of(volumes.size(), "volume") + ", rounded up", size);
        addOrder();
        return chain(sum, shortage(sum, size) + (ordered == 0 ? "The existing shared storage must hold them." : ""));
    }

    private void addResiliency(PoolSize pool, CapacitySum sum) {
        add(
                Kind.RESILIENCY,
                "+ Resiliency (" + pool.resiliency() + ", " + Units.number(100 * pool.efficiency()) + "% efficiency)",
                pool.footprint(sum.total()));
    }

    /// Adds the reserve and the drives, and returns the note on them.
    private String addDrives(PoolBreakdown drives, CapacitySum sum) {
        PoolSize pool = drives.pool();
        long bought = quantity(line -> line.kind() == PurchaseKind.CAPACITY_DRIVE);
        add(Kind.RESERVE, "+ Reserve for repairs", pool.footprint(sum.total()) + pool.reserveBytes());
        add(
                Kind.DRIVES,
                pool.servers() + " servers, each with " + HardwareText.drives(drives.drives()),
                pool.rawBytes());
        return "The drives can hold " + StorageChain.binary(pool.usableBytes(), sum) + " of volumes. "
                + shortage(sum, pool.usableBytes())
                + (bought == 0 ? "" : "The bill orders " + Plural.of(bought, "capacity drive") + ". ");
    }

    private Optional<StorageChain> replicatedVolumes() {
        long size = demand.secondSiteBytes();
        if (ordered == 0 || size == 0) {
            return Optional.empty();
        }
        add(Kind.DATA, "Replicated volumes, with growth and headroom", size);
        addSiteTotal(size);
        if (demand.ownedSecondSiteBytes() > 0) {
            add(Kind.EXISTING, "Existing storage", demand.ownedSecondSiteBytes());
        }
        addOrder();
        return chain(new CapacitySum(Resource.STORAGE, size, 0, 0, "", 0, 0, 0), "Log volumes need further space.");
    }

    private Optional<StorageChain> onHosts() {
        List<HostStorage> hosts = design.hostStorage().stream()
                .filter(host -> design.hosts().get(host.host()).primarySite() == primary)
                .toList();
        long used = hosts.stream().mapToLong(HostStorage::usedBytes).sum();
        if (used == 0 || !hosts.stream().allMatch(HostStorage::known)) {
            return Optional.empty();
        }
        long beyondDisks = primary ? used - demand.diskBytes(_ -> true) : 0;
        long copies = beyondDisks < REMAINDER ? 0 : beyondDisks;
        long points = hosts.stream().mapToLong(HostStorage::requiredBytes).sum()
                - design.values().stated().grown(used);
        long stated = hosts.stream().mapToLong(HostStorage::statedBytes).sum();
        CapacitySum sum = sums.sum(
                Resource.STORAGE,
                used - copies,
                copies,
                points < REMAINDER ? 0 : points,
                ordered > 0,
                stated + ordered);
        addDisks(sum.today());
        addAllowances(sum);
        addSiteTotal(sum.total());
        if (stated > 0) {
            add(primary ? Kind.DRIVES : Kind.EXISTING, primary ? "Drives, before RAID" : "Existing storage", stated);
        }
        addOrder();
        if (stated > 0 || ordered >= sum.required()) {
            boolean local = primary || design.layout().second().cluster().isEmpty();
            String perHost = ordered > 0
                    ? "Each host's share is rounded up."
                            + (local ? aboveMinimum(stated, hosts) + fullestHost(hosts, sum) : "")
                    : "Each host needs room for its own share.";
            return chain(sum, shortage(sum, stated + ordered) + (hosts.size() > 1 ? perHost : ""));
        }
        return chain(sum, "The existing hosts must hold " + (ordered > 0 ? "the rest" : "this") + ", plus free space.");
    }

    /// Explains why an extended second site gets more than it lacks in total.
    private String aboveMinimum(long existing, List<HostStorage> hosts) {
        if (primary || existing == 0) {
            return "";
        }
        if (!design.values().isProposed(SECOND_SITE_STORAGE)) {
            return hosts.stream().anyMatch(host -> host.statedBytes() == 0)
                    ? " Hosts cannot share local storage, so the order is for the VMs of the added hosts, and is not reduced by the space that the existing hosts have free."
                    : "";
        }
        long minimum = design.get(SECOND_SITE_STORAGE);
        long total = existing + ordered;
        return total - minimum < VendorUnits.TERABYTE
                ? ""
                : " Hosts cannot share local storage, so the site gets " + Units.storage(total)
                        + ", more than the minimum of " + Units.storage(minimum) + ".";
    }

    /// Names the fullest host if it has less free space than the headroom of the site suggests.
    private String fullestHost(List<HostStorage> hosts, CapacitySum sum) {
        return hosts.stream()
                .filter(host -> sum.headroom() > 0 && host.sizeBytes() > 0)
                .min(Comparator.comparingLong(StorageChainBuilder::freePercent))
                .filter(host -> freePercent(host) < sum.headroomPercent())
                .map(host -> " The headroom is that of the whole site: "
                        + design.hosts().get(host.host()).name() + " has " + Units.storage(host.sizeBytes())
                        + " for " + Units.storage(host.requiredBytes()) + " of data, which leaves "
                        + freePercent(host) + "% free.")
                .orElse("");
    }

    private static long freePercent(HostStorage host) {
        return Math.max(0, Math.round(100 - 100.0 * (double) host.requiredBytes() / (double) host.sizeBytes()));
    }

    /// A second instance of an application needs space at the second site, but no initial replication.
    private void addDisks(long bytes) {
        Predicate<VmGroup> unreplicated = group -> group.usesSecondSite() && group.hasOnlySecondInstance();
        long instances = primary ? 0 : Math.min(bytes, demand.replicatedBytes(unreplicated));
        if (instances == 0) {
            add(Kind.DATA, primary ? "VM disks today" : "Replicated VM disks today", bytes);
        } else if (bytes - instances < REMAINDER) {
            add(Kind.DATA, "Disks of the second application instances", bytes);
        } else {
            add(Kind.DATA, "Replicated VM disks today", bytes - instances);
            add(Kind.COPIES, "+ Second application instances (not replicated)", bytes);
        }
    }

    private void addAllowances(CapacitySum sum) {
        if (sum.copies() > 0) {
            add(Kind.COPIES, "+ Copies (replicas, room for maintenance)", sum.today() + sum.copies());
        }
        if (sum.growth() > 0) {
            add(Kind.GROWTH, "+ Growth (" + sum.growthRate() + ")", sum.required() - sum.recoveryPoints());
        }
        if (sum.recoveryPoints() > 0) {
            add(Kind.RECOVERY_POINTS, "+ Recovery points", sum.required());
        }
        if (sum.headroom() > 0) {
            add(Kind.HEADROOM, "+ Headroom (" + sum.headroomPercent() + "% free)", sum.total());
        }
    }

    /// Adds the capacity that a required change names for the second site.
    private void addSiteTotal(long subtotal) {
        if (!primary && design.values().isProposed(SECOND_SITE_STORAGE) && design.get(SECOND_SITE_STORAGE) > subtotal) {
            add(Kind.ROUNDING, "Site total, rounded up", design.get(SECOND_SITE_STORAGE));
        }
    }

    private void addOrder() {
        if (ordered > 0) {
            add(Kind.ORDER, "Order, usable capacity", ordered);
        }
    }

    private static String shortage(CapacitySum sum, long capacity) {
        long missing = sum.required() - capacity;
        return missing < REMAINDER ? "" : "That is " + StorageChain.binary(missing, sum) + " less than required. ";
    }

    private long quantity(Predicate<BillLine> selected) {
        return bill.lines().stream()
                .filter(selected)
                .mapToLong(BillLine::quantity)
                .sum();
    }

    private void add(Kind kind, String label, long bytes) {
        steps.add(new Step(kind, label, bytes));
    }

    private Optional<StorageChain> chain(CapacitySum sum, String note) {
        return Optional.of(new StorageChain(title(), primary, sum, List.copyOf(steps), note.strip()));
    }

    private String title() {
        if (!primary) {
            return "Storage at the second site";
        }
        if (design.topology().stretched() && design.storage().kind() == StorageLayout.Kind.POOL) {
            return design.topology().campus() ? "Storage of both sites" : "Storage at each site";
        }
        return design.topology().secondaryHosts() > 0 ? "Storage at the primary site" : "Storage";
    }
}
