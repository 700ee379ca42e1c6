package io.faultline.planning.inventory.reader.collector;

import io.faultline.planning.inventory.InventoryVm;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Joins the VMs of a collector file with their clustered roles and affinity rules.
final class CollectedVms {

    private static final Set<Integer> PRIORITIES = Set.of(0, 1_000, 2_000, 3_000);
    private static final Set<Integer> FREQUENCIES = Set.of(30, 300, 900);
    private static final Set<String> REPLICA_MODES = Set.of("Replica", "ExtendedReplica", "TestReplica");
    private static final Pattern STOPPED = Pattern.compile("(Off|Saved|FastSaved|Hibernated)(Critical)?");

    /// As text, or as the number of CLUS_AFFINITY_RULE_TYPE.
    private static final Set<String> DIFFERENT_NODE = Set.of("DifferentNode", "4");

    private final String clusterName;
    private final Consumer<String> note;
    private final List<CollectedObject> roles;
    private final Set<Integer> countedSharedDisks = new HashSet<>();
    private final Map<String, List<String>> rulesByRole = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    CollectedVms(Optional<CollectedObject> cluster, String clusterName, Consumer<String> note) {
        this.clusterName = clusterName;
        this.note = note;
        roles = cluster.map(one -> one.named("roles")).orElse(List.of());
        cluster.ifPresent(one -> one.named("affinityRules").forEach(this::addRule));
    }

    private void addRule(CollectedObject rule) {
        if (!rule.flag("enabled").orElse(true)) {
            return;
        }
        if (DIFFERENT_NODE.contains(rule.text("type"))) {
            note.accept("Affinity rules of the type DifferentNode are simulated as anti-affinity classes.");
            rule.texts("roles")
                    .forEach(role -> rulesByRole
                            .computeIfAbsent(role, _ -> new ArrayList<>())
                            .add(rule.name()));
        } else {
            note.accept("The affinity rule " + rule.name() + " (" + rule.text("type") + ") is not imported.");
        }
    }

    List<InventoryVm> read(List<CollectedObject> collected, CollectedWrites writes) {
        Map<String, CollectedObject> rolesById = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        roles.forEach(role -> rolesById.put(role.text("vmId"), role));
        rolesById.remove("");
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<InventoryVm> vms = new ArrayList<>();
        for (CollectedObject vm : collected) {
            String id = vm.text("id");
            // A VM that migrates during the collection is listed by two nodes. Standalone hosts may share an ID.
            if (seen.add(id) || !rolesById.containsKey(id)) {
                InventoryVm read = vm(vm, Optional.ofNullable(rolesById.get(id)));
                vms.add(writes.of(vm, read.status() == InventoryVm.Status.RUNNING)
                        .map(read::withWriteSamples)
                        .orElse(read));
            }
        }
        rolesById.forEach((id, role) -> {
            if (!seen.contains(id)) {
                vms.add(roleWithoutVm(role).withId(id));
            }
        });
        if (vms.stream().anyMatch(vm -> vm.averageWriteBytesPerSecond() != null && vm.writeSamples() == null)) {
            note.accept("The write rates of replicated VMs are averages from the Hyper-V Replica statistics. "
                    + "Enter the peak write rate if you know it, or run the collector with -SampleMinutes.");
        }
        return vms;
    }

    private InventoryVm vm(CollectedObject vm, Optional<CollectedObject> role) {
        Optional<Boolean> clustered = vm.flag("clustered");
        if (clusterName.isEmpty() && clustered.orElse(false)) {
            note.accept("Some VMs are clustered roles. Run the collector with -Cluster to read their settings.");
        } else if (role.isEmpty() && clustered.orElse(false)) {
            note.accept("The role of " + vm.name() + " was not collected, so its priority and owners are unknown.");
        }
        Optional<CollectedObject> replication =
                vm.object("replication").filter(_ -> status(vm) != InventoryVm.Status.REPLICA);
        Optional<Integer> seconds = replication.flatMap(one -> oneOf(one, "seconds", FREQUENCIES, "30, 300 or 900"));
        Optional<Long> writes = replication
                .flatMap(one -> one.positive("averageBytes"))
                .flatMap(bytes -> seconds.map(interval -> Math.ceilDiv(bytes, interval)));
        return new InventoryVm(
                        vm.name(),
                        vm.text("host"),
                        clusterName,
                        status(vm),
                        vm.positive("memoryAssignedBytes")
                                .or(() -> vm.positive("memoryStartupBytes"))
                                .orElse(null),
                        vm.integer("processors", 1, 2_048).orElse(null),
                        disks(vm),
                        null,
                        vm.text("operatingSystem"),
                        new InventoryVm.Settings(
                                clustered.orElse(role.isPresent() ? Boolean.TRUE : null),
                                role.flatMap(CollectedVms::priority).orElse(null),
                                vm.flag("processorCompatibility").orElse(null),
                                role.map(one -> one.texts("possibleOwners")).orElse(List.of()),
                                role.map(this::antiAffinityClasses).orElse(List.of()),
                                replication.map(one -> one.text("server")).orElse(""),
                                seconds.orElse(null)),
                        vm.text("id"),
                        vm.object("dynamicMemory")
                                .map(limits -> dynamicMemory(vm, limits))
                                .orElse(null),
                        vm.object("replication").map(this::replicationStatus).orElse(null),
                        writes.orElse(null))
                .withDevices(devices(vm));
    }

    private static InventoryVm.Devices devices(CollectedObject vm) {
        List<CollectedObject> disks = vm.objects("disks");
        return disks.isEmpty()
                ? InventoryVm.Devices.UNKNOWN
                : new InventoryVm.Devices(
                        null,
                        disks.stream().anyMatch(disk -> disk.text("storage").equals("PassThrough")),
                        disks.stream()
                                .anyMatch(disk -> disk.integer("sharedDisk", 1, Integer.MAX_VALUE)
                                        .isPresent()),
                        disks.size());
    }

    private static InventoryVm.@Nullable DynamicMemory dynamicMemory(CollectedObject vm, CollectedObject limits) {
        InventoryVm.DynamicMemory memory = InventoryVm.DynamicMemory.of(
                vm.positive("memoryStartupBytes").orElse(null),
                limits.positive("minimumBytes").orElse(null),
                limits.positive("maximumBytes").orElse(null));
        if (memory == null) {
            vm.reject("dynamicMemory", "a range that includes the startup memory");
        }
        return memory;
    }

    private InventoryVm.@Nullable Replication replicationStatus(CollectedObject replication) {
        if (replication.text("state").isEmpty() && replication.text("health").isEmpty()) {
            note.accept("The file does not say whether replication is healthy. Run the current collector script.");
            return null;
        }
        return new InventoryVm.Replication(
                replication.text("state"),
                replication.text("health"),
                replication.time("lastTime").orElse(null),
                replication.text("primaryServer"));
    }

    private InventoryVm roleWithoutVm(CollectedObject role) {
        note.accept("No host reported the VM of the role " + role.name() + ", so its size is unknown.");
        return new InventoryVm(
                role.name(),
                role.text("owner"),
                clusterName,
                role.text("state").equals("Offline") ? InventoryVm.Status.POWERED_OFF : InventoryVm.Status.RUNNING,
                null,
                null,
                InventoryVm.Disks.UNKNOWN,
                null,
                "",
                new InventoryVm.Settings(
                        true,
                        priority(role).orElse(null),
                        null,
                        role.texts("possibleOwners"),
                        antiAffinityClasses(role),
                        "",
                        null));
    }

    private static InventoryVm.Status status(CollectedObject vm) {
        if (REPLICA_MODES.contains(vm.text("replicationMode"))) {
            return InventoryVm.Status.REPLICA;
        }
        return STOPPED.matcher(vm.text("state")).matches()
                ? InventoryVm.Status.POWERED_OFF
                : InventoryVm.Status.RUNNING;
    }

    private static Optional<Integer> priority(CollectedObject role) {
        return oneOf(role, "priority", PRIORITIES, "0, 1000, 2000 or 3000");
    }

    private static Optional<Integer> oneOf(CollectedObject owner, String key, Set<Integer> valid, String expected) {
        Optional<Integer> value = owner.integer(key, 0, Integer.MAX_VALUE);
        if (value.isPresent() && !valid.contains(value.get())) {
            owner.reject(key, expected);
            return Optional.empty();
        }
        return value;
    }

    private List<String> antiAffinityClasses(CollectedObject role) {
        return Stream.concat(
                        role.texts("antiAffinityClasses").stream(),
                        rulesByRole.getOrDefault(role.name(), List.of()).stream())
                .distinct()
                .toList();
    }

    /// Returns the disks of a VM, without the shared ones that an earlier VM has.
    private List<CollectedObject> uncountedDisks(CollectedObject vm) {
        List<CollectedObject> disks = new ArrayList<>();
        for (CollectedObject disk : vm.objects("disks")) {
            Optional<Integer> shared = disk.integer("sharedDisk", 1, Integer.MAX_VALUE);
            if (shared.isEmpty() || countedSharedDisks.add(shared.get())) {
                disks.add(disk);
            } else {
                note.accept(vm.name() + " shares a virtual hard disk, which counts only for the first of its VMs. "
                        + "Guest clusters are not simulated.");
            }
        }
        return disks;
    }

    /// A total is known only if every disk has a size.
    private InventoryVm.Disks disks(CollectedObject vm) {
        List<CollectedObject> disks = uncountedDisks(vm);
        if (disks.isEmpty()) {
            return InventoryVm.Disks.UNKNOWN;
        }
        if (disks.stream().anyMatch(disk -> disk.text("storage").equals("PassThrough"))) {
            note.accept(vm.name() + " has a pass-through disk, whose size is not collected.");
        }
        if (disks.stream().map(disk -> disk.text("volume")).distinct().count() > 1) {
            note.accept("A VM with disks on several volumes is simulated on the volume of its first disk.");
        }
        var sizes = new LongSummaryStatistics();
        var used = new LongSummaryStatistics();
        Map<String, Long> byVolume = new TreeMap<>();
        for (CollectedObject disk : disks) {
            Optional<Long> size = disk.positive("sizeBytes");
            size.ifPresent(sizes::accept);
            size.filter(_ -> disks.size() > 1)
                    .ifPresent(bytes -> byVolume.merge(disk.text("volume"), bytes, Long::sum));
            // Metadata and checkpoints can make the files larger than the disk.
            disk.positive("fileBytes").ifPresent(bytes -> used.accept(Math.min(bytes, size.orElse(bytes))));
        }
        boolean complete = sizes.getCount() == disks.size();
        return new InventoryVm.Disks(
                complete ? sizes.getSum() : null,
                used.getCount() == disks.size() ? used.getSum() : null,
                complete ? sizes.getMax() : null,
                disks.getFirst().text("volume"),
                byVolume);
    }
}
