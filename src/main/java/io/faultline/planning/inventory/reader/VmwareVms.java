package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVm.Status;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.inventory.reader.RvToolsClusters.Place;
import io.faultline.planning.inventory.reader.RvToolsClusters.PlaceColumns;
import io.faultline.planning.inventory.reader.RvToolsDisks.Disk;
import io.faultline.planning.inventory.reader.RvToolsDisks.VmKey;
import io.faultline.planning.inventory.reader.TableCursor.Measure;
import io.faultline.planning.inventory.reader.TableCursor.SizeColumn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The VMs of an RVTools or Live Optics export, with their disks and write rates. All sizes are MiB.
final class VmwareVms {

    private static final Pattern DATASTORE = Pattern.compile("\\[([^]]+)]");

    /// Some exports have the numbers of the vSphere enumeration, in which 0 is no sharing.
    private static final Set<String> SHARED_BUSES = Set.of("virtualsharing", "1", "physicalsharing", "2");

    private static final String[] VM = {"VM", "vInfoVMName", "vDiskVMName", "vPartitionVMName", "VM Name"};
    private static final String[] PROCESSORS = {"CPUs", "vInfoCPUs", "Virtual CPU"};
    private static final String[] STATE = {"Powerstate", "vInfoPowerstate", "IsRunning"};

    /// A VM as its own row states it.
    ///
    /// @param provisionedBytes includes swap files, snapshots and vSAN copies
    record VmRow(
            VmKey key,
            Place place,
            InventoryVm vm,
            @Nullable Long provisionedBytes) {}

    private record WriteRates(@Nullable Long peak, @Nullable Long average) {}

    private final BiConsumer<String, String> noteOn;
    private final List<VmRow> vms = new ArrayList<>();
    private final Set<VmKey> inEarlierTables = new HashSet<>();
    private final RvToolsSizes sizes = new RvToolsSizes();
    private final RvToolsDisks disks = new RvToolsDisks();
    private final RvToolsDisks partitions = new RvToolsDisks();
    private final Map<List<String>, WriteRates> writeRates = new HashMap<>();

    VmwareVms(BiConsumer<String, String> noteOn) {
        this.noteOn = noteOn;
    }

    RvToolsSizes sizes() {
        return sizes;
    }

    List<VmRow> rows() {
        return vms;
    }

    private static SizeColumn storage(TableCursor table, String... names) {
        return table.sizeColumn(Measure.DISK, SizeUnit.MB, true, names);
    }

    static Function<String, VmKey> keys(TableCursor table) {
        int uuid = table.column("VM UUID", "vInfoUUID", "vDiskUUID", "vPartitionUUID", "InstanceUUID", "UUID");
        int id = table.column("VM ID", "MOB ID");
        return name -> new VmKey(name, table.reference(uuid), table.reference(id));
    }

    void read(VmRows rows) {
        TableCursor table = rows.table();
        Function<String, VmKey> keys = keys(table);
        PlaceColumns place = PlaceColumns.of(table);
        var availability = new VmwareAvailability(table, noteOn);
        int state = table.column(STATE);
        int template = table.column("Template", "vInfoTemplate");
        int placeholder = table.column("SRM Placeholder", "vInfoSRMPlaceHolder");
        int processors = table.column(PROCESSORS);
        int host = table.column("Host", "vInfoHost");
        int path = table.column("Path", "vInfoPath");
        int datastores = table.column("Datastore");
        int runningOs = table.column("OS according to the VMware Tools", "vInfoOSTools");
        int configuredOs = table.column("OS according to the configuration file", "vInfoOS", "OS", "VM OS", "Guest OS");
        SizeColumn memory = table.sizeColumn(
                Measure.MEMORY, SizeUnit.MB, true, "Provisioned Memory (MiB)", "Memory", "Memory MiB", "vInfoMemory");
        SizeColumn provisioned = storage(table, "Provisioned MiB", "vInfoProvisioned");
        SizeColumn capacity =
                storage(table, "Total disk capacity MiB", "vInfoTotalDiskCapacityMiB", "Virtual Disk Size (MiB)");
        SizeColumn used =
                storage(table, "In Use MiB", "vInfoInUse", "Virtual Disk Used (MiB)", "Guest VM Disk Used (MiB)");
        rows.proposeUnless(VmField.NAME, VM);
        rows.proposeUnless(VmField.PROCESSORS, PROCESSORS);
        rows.proposeUnless(VmField.STATE, STATE);
        rows.proposeIfAbsent(VmField.HOST, host);
        rows.proposeIfAbsent(VmField.CLUSTER, place.cluster());
        rows.proposeIfAbsent(VmField.OS, runningOs, configuredOs);
        rows.proposeIfAbsent(VmField.USED, used.index());
        rows.proposeIfAbsent(VmField.VOLUME, path, datastores);
        rows.proposeUnless(VmField.WRITES);
        if (provisioned.index() == TableHeader.ABSENT && capacity.index() == TableHeader.ABSENT) {
            rows.proposeUnless(VmField.DISK);
        }
        if (state == TableHeader.ABSENT && !rows.isMapped(VmField.STATE)) {
            table.noteTable("There is no column Powerstate, so all VMs count as running.");
        }
        int first = vms.size();
        rows.read(
                table.column(VM),
                name -> {
                    VmKey key = keys.apply(name);
                    if (inEarlierTables.contains(key)) {
                        table.noteTable("VMs whose name and UUID are in an earlier file are read only once.");
                        return Optional.empty();
                    }
                    Status status = table.isTrue(template)
                            ? Status.TEMPLATE
                            : table.isTrue(placeholder)
                                    ? Status.PLACEHOLDER
                                    : VmRows.isSystemVm(name) ? Status.SYSTEM : PowerStates.read(table, state);
                    if (host != TableHeader.ABSENT
                            && table.text(host).isEmpty()
                            && table.text(place.cluster()).isEmpty()) {
                        table.note(host, "The VM has neither a host nor a cluster.");
                    }
                    String volume = path == TableHeader.ABSENT
                            ? table.reference(datastores).replaceFirst(" *[,;].*", "")
                            : datastore(table.text(path));
                    return Optional.of(new InventoryVm(
                                    name,
                                    table.reference(host),
                                    table.reference(place.cluster()),
                                    status,
                                    table.bytes(memory),
                                    table.count(processors),
                                    new InventoryVm.Disks(table.bytes(capacity), table.bytes(used), null, volume),
                                    null,
                                    table.text(table.text(runningOs).isEmpty() ? configuredOs : runningOs),
                                    availability.read(name))
                            .withId(key.uuid().isEmpty() ? key.id() : key.uuid()));
                },
                vm -> vms.add(new VmRow(
                        keys.apply(vm.name()),
                        new Place(vm.cluster(), table.text(place.datacenter()), table.text(place.server())),
                        vm,
                        rows.isMapped(VmField.DISK) ? null : table.bytes(provisioned))));
        vms.subList(first, vms.size()).stream()
                .map(VmRow::key)
                .filter(key -> !key.uuid().isEmpty())
                .forEach(inEarlierTables::add);
    }

    private static String datastore(String path) {
        Matcher matcher = DATASTORE.matcher(path);
        return matcher.lookingAt() ? matcher.group(1) : "";
    }

    void readVirtualDisks(TableCursor table) {
        readDisks(table, disks);
    }

    void readPartitions(TableCursor table) {
        readDisks(table, partitions);
    }

    private void readDisks(TableCursor table, RvToolsDisks target) {
        Function<String, VmKey> keys = keys(table);
        int label = table.column("Disk", "vDiskDisk", "vPartitionDisk");
        int path = table.column("Disk Path", "Path", "vDiskPath");
        int raw = table.column("Raw");
        int bus = table.column("Shared Bus");
        int sharing = table.column("Sharing mode");
        SizeColumn capacity =
                storage(table, "Capacity MiB", "vDiskCapacityMiB", "vDiskCapacity", "vPartitionCapacityMiB");
        SizeColumn used = storage(table, "Consumed MiB", "vPartitionConsumedMiB");
        table.forEachRow(table.column(VM), name -> {
            boolean shared = SHARED_BUSES.contains(table.word(bus))
                    || table.word(sharing).contains("multiwriter");
            var disk = new Disk(
                    table.bytes(capacity),
                    table.bytes(used),
                    datastore(table.text(path)),
                    table.flag(raw),
                    (table.text(bus).isEmpty() && table.text(sharing).isEmpty()) ? null : shared);
            target.add(keys.apply(name), table.text(label), disk);
        });
    }

    void readWriteRates(TableCursor table) {
        int id = table.column("MOB ID");
        SizeColumn peak = table.sizeColumn(Measure.WRITE_RATE, SizeUnit.MB, false, "Peak Write MB/s");
        SizeColumn average = table.sizeColumn(Measure.WRITE_RATE, SizeUnit.MB, false, "Avg Write MB/s");
        SizeColumn peakTotal = table.sizeColumn(Measure.WRITE_RATE, SizeUnit.KB, true, "Max KB/sec");
        SizeColumn averageTotal = table.sizeColumn(Measure.WRITE_RATE, SizeUnit.KB, true, "Average KB/sec");
        table.noteTable("Each VM has its own peak write rate, so their sum can exceed the peak of all VMs together.");
        table.forEachRow(
                table.column(VM),
                name -> writeRates.put(
                        List.of(name, table.reference(id)),
                        new WriteRates(writeRate(table, peak, peakTotal), writeRate(table, average, averageTotal))));
    }

    /// Live Optics states writes in whole MB/s. Where that gives 0, reads and writes together are an upper bound.
    private static @Nullable Long writeRate(TableCursor table, SizeColumn writes, SizeColumn total) {
        Long rate = table.bytes(writes);
        Long bound = table.bytes(total);
        if (rate != null && rate == 0 && bound != null) {
            return Math.min(bound, SizeUnit.MB.bytes());
        }
        return rate;
    }

    /// Returns the VMs with what the other tables state about them.
    List<InventoryVm> complete(RvToolsClusters clusters, Map<String, InventoryVolume> volumes) {
        List<VmKey> keys = vms.stream().map(VmRow::key).toList();
        Map<VmKey, List<Disk>> ownDisks = disks.byVm(
                keys, name -> noteOn.accept("Rows of vDisk that match no single VM by ID or name are left out", name));
        Map<VmKey, List<Disk>> ownPartitions = partitions.byVm(
                keys,
                name -> noteOn.accept("Rows of vPartition that match no single VM by ID or name are left out", name));
        return vms.stream()
                .map(row -> complete(
                        row,
                        clusters.name(row.place()),
                        ownDisks.getOrDefault(row.key(), List.of()),
                        RvToolsDisks.totals(ownPartitions.getOrDefault(row.key(), List.of())),
                        volumes))
                .toList();
    }

    private InventoryVm complete(
            VmRow row,
            String cluster,
            List<Disk> own,
            InventoryVm.Disks inGuest,
            Map<String, InventoryVolume> volumes) {
        InventoryVm vm = row.vm();
        InventoryVm.Disks listed = RvToolsDisks.totals(own);
        if (Boolean.TRUE.equals(RvToolsDisks.any(own, Disk::raw))) {
            noteOn.accept("Raw device mappings are simulated as virtual hard disks", vm.name());
        }
        if (Boolean.TRUE.equals(RvToolsDisks.any(own, Disk::shared))) {
            noteOn.accept("Shared disks suggest a guest cluster, but each VM is simulated by itself", vm.name());
        }
        String datastore = listed.volume().isEmpty() ? vm.disks().volume() : listed.volume();
        InventoryVolume volume = volumes.get(datastore);
        InventoryVolume.Kind kind = volume == null ? null : volume.kind();
        boolean pooled = kind == InventoryVolume.Kind.POOLED;
        Long capacity = SizeTotal.firstKnown(vm.disks().provisionedBytes(), listed.provisionedBytes());
        Long size = SizeTotal.firstKnown(capacity, row.provisionedBytes(), inGuest.provisionedBytes());
        Long inUse = vm.disks().usedBytes();
        // Swap files and snapshots rarely take as much as the memory and the disks again.
        if (!pooled
                && inUse != null
                && size != null
                && inUse > 2 * size + Objects.requireNonNullElse(vm.memoryBytes(), 0L)) {
            noteOn.accept(
                    "Far more storage is in use than the virtual disks hold, and only their capacity is counted; check for snapshots and for disks that the export lacks",
                    vm.name());
        } else if (row.provisionedBytes() == null) {
            if (size != null && vm.disks().provisionedBytes() == null) {
                noteOn.accept("Storage that vInfo does not state is summed from vDisk or vPartition", vm.name());
            }
        } else if (capacity == null && pooled) {
            noteOn.accept(
                    "Without disk capacities, storage is read from 'Provisioned MiB', which includes vSAN copies",
                    vm.name());
        } else if (!Objects.equals(size, row.provisionedBytes())) {
            noteOn.accept(
                    "Storage is the capacity of the virtual disks, not 'Provisioned MiB' with its swap files, snapshots and copies",
                    vm.name());
        }
        // On vSAN, the space in use includes the copies too.
        Long used = SizeTotal.firstKnown(
                pooled ? inGuest.usedBytes() : null, vm.disks().usedBytes(), inGuest.usedBytes());
        if (used != null && size != null) {
            used = Math.min(used, size);
        }
        InventoryVm.Settings settings = vm.settings();
        if (!cluster.isEmpty() && kind == InventoryVolume.Kind.LOCAL) {
            noteOn.accept("VMs on a datastore that only one host can access do not fail over", vm.name());
            settings = new InventoryVm.Settings(false, null, null, List.of(), List.of(), "", null);
        }
        Long sum = listed.provisionedBytes();
        if (sum != null
                && vm.disks().provisionedBytes() == null
                && own.stream().anyMatch(disk -> disk.capacity() == null)) {
            noteOn.accept("Disks without a capacity in vDisk are missing from the storage of their VM", vm.name());
        }
        // Each disk is rounded to whole MiB.
        if (capacity != null
                && sum != null
                && Math.abs(capacity - sum) > Math.max(capacity / 100, own.size() * SizeUnit.MB.bytes())) {
            noteOn.accept("The disks in vDisk do not add up to the capacity in vInfo, which is used", vm.name());
        }
        Long memory = SizeTotal.firstKnown(vm.memoryBytes(), sizes.memory(row.key()));
        Integer processors = vm.processors() != null ? vm.processors() : sizes.processors(row.key());
        if (!Objects.equals(memory, vm.memoryBytes()) || !Objects.equals(processors, vm.processors())) {
            noteOn.accept("Memory or processors that vInfo does not state are read from vMemory or vCPU", vm.name());
        }
        WriteRates rates = writeRates.getOrDefault(List.of(vm.name(), row.key().id()), new WriteRates(null, null));
        return new InventoryVm(
                vm.name(),
                vm.host(),
                cluster,
                vm.status(),
                memory,
                processors,
                new InventoryVm.Disks(size, used, listed.largestBytes(), datastore, listed.byVolume()),
                SizeTotal.firstKnown(vm.writeBytesPerSecond(), rates.peak()),
                vm.operatingSystem(),
                settings,
                vm.id(),
                null,
                null,
                rates.average(),
                vm.usedMemoryBytes(),
                new InventoryVm.Devices(
                        vm.devices().firmware(),
                        RvToolsDisks.any(own, Disk::raw),
                        RvToolsDisks.any(own, Disk::shared),
                        own.isEmpty() ? null : own.size()),
                null);
    }
}
