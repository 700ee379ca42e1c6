package io.faultline.ui.lab.map;

import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StorageJob;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.spaces.Coding;
import io.faultline.ui.fabric.view.HostDrivesView;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.words.PoolStates;
import io.faultline.units.Plural;
import io.faultline.workbench.model.BenchView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Storage Spaces Direct on the map: the drives inside their hosts, and who holds which copy.
@NullMarked
final class PoolDrawing {
    /// With more drives in a host, or more hosts, the map only counts the drives.
    private static final int MAX_SLOTS = 24;

    private static final int MAX_HOSTS_WITH_SLOTS = 8;

    private PoolDrawing() {}

    static @Nullable SortedMap<String, HostDrivesView> drives(BenchView view) {
        if (view.state().storage().drives().isEmpty()) {
            return null;
        }
        SortedMap<HostId, List<Drive>> byHost = view.state().storage().fitted().stream()
                .collect(Collectors.groupingBy(
                        Drive::host, () -> new TreeMap<>(Comparator.comparingInt(HostId::index)), Collectors.toList()));
        SortedMap<String, HostDrivesView> views = new TreeMap<>();
        byHost.forEach((host, drives) -> views.put(
                host.name(), host(view, drives, byHost.size() <= MAX_HOSTS_WITH_SLOTS && drives.size() <= MAX_SLOTS)));
        return views;
    }

    private static HostDrivesView host(BenchView view, List<Drive> drives, boolean drawsSlots) {
        FabricState state = view.state();
        List<Drive> pooled =
                drives.stream().filter(drive -> drive.pool() != null).toList();
        List<VirtualDisk> disks = state.storage().disks().stream()
                .filter(disk -> pooled.stream().anyMatch(drive -> disk.pool().equals(drive.pool())))
                .toList();
        List<HostDrivesView.Slot> slots = drives.stream()
                .map(drive -> new HostDrivesView.Slot(
                        drive.id().name(), PoolStates.of(state, drive), bytesOn(List.of(drive), disks) > 0))
                .toList();
        long troubled =
                slots.stream().filter(slot -> slot.state().mark() != Mark.UP).count();
        String summary = Plural.of(drives.size(), "drive")
                + (troubled > 0 ? ", " + troubled + " not healthy" : pooled.isEmpty() ? ", not in a pool" : "");
        String pool = pooled.isEmpty() ? null : String.valueOf(pooled.getFirst().pool());
        List<HostDrivesView.Slot> drawn = drawsSlots ? slots : List.of();
        double bytes = bytesOn(pooled, disks);
        if (bytes == 0) {
            return new HostDrivesView(pool, summary, drawn, null, 0);
        }
        double missing = disks.stream()
                .mapToDouble(disk -> pooled.stream()
                        .mapToLong(drive -> missingBytes(disk, drive))
                        .sum())
                .sum();
        Optional<Double> repaired = repairProgress(view, disks).filter(_ -> missing > 0);
        String part = describePart(state, pooled.getFirst().host(), disks) + ": ";
        if (pooled.stream().noneMatch(Drive::isReached)) {
            return new HostDrivesView(pool, summary, drawn, StateView.of(Mark.DOWN, part + "offline"), 0);
        }
        StateView data = missing == 0
                ? StateView.of(Mark.UP, part + "complete")
                : StateView.of(
                        Mark.BOOTING,
                        part
                                + repaired.map(done -> "repairing, " + percent(done))
                                        .orElse("incomplete"));
        return new HostDrivesView(
                pool, summary, drawn, data, Math.floor(100 * repaired.orElse(1 - missing / bytes)) / 100);
    }

    private static double bytesOn(List<Drive> drives, List<VirtualDisk> disks) {
        return disks.stream()
                .mapToDouble(disk -> drives.stream()
                        .mapToLong(drive -> disk.layout().bytesOn(drive.id().index()))
                        .sum())
                .sum();
    }

    private static long missingBytes(VirtualDisk disk, Drive drive) {
        int index = drive.id().index();
        return drive.isReached()
                ? disk.copies().stale().on(disk.layout(), index) * disk.layout().pieceBytes()
                : disk.layout().bytesOn(index);
    }

    /// Returns the share that is done of the jobs that restore copies of these disks.
    private static Optional<Double> repairProgress(BenchView view, List<VirtualDisk> disks) {
        List<StorageJob> jobs = view.state().storage().jobs().stream()
                .filter(job -> job.isUnderWay() && job.kind() != StorageJob.Kind.REBALANCE)
                .filter(job -> disks.stream().anyMatch(disk -> disk.id().equals(job.disk())))
                .toList();
        double all = jobs.stream().mapToDouble(StorageJob::bytes).sum();
        double left = jobs.stream()
                .mapToDouble(job -> view.flows().stream()
                        .filter(flow -> flow.id() == job.flow())
                        .mapToDouble(flow -> flow.remainingAt(view.now()))
                        .findFirst()
                        .orElse(job.bytes()))
                .sum();
        return jobs.isEmpty() ? Optional.empty() : Optional.of(Math.floor(100 * (1 - left / Math.max(1, all))) / 100);
    }

    /// A host holds one whole copy only if there are as many hosts as copies.
    private static String describePart(FabricState state, HostId host, List<VirtualDisk> disks) {
        List<HostId> holders = holders(state, disks.getFirst());
        boolean whole = disks.stream()
                .allMatch(disk ->
                        hasWholeCopies(disk, holders) && holders(state, disk).equals(holders));
        return whole ? "Copy " + (holders.indexOf(host) + 1) : "Part of the data";
    }

    /// Returns whether each piece of it is a copy on a server of its own.
    static boolean isMirror(VirtualDisk disk) {
        Coding coding = disk.layout().coding();
        return coding.data() == 1
                && coding.perServer() == 1
                && coding.equals(disk.layout().coding(0));
    }

    static boolean hasWholeCopies(VirtualDisk disk, List<HostId> holders) {
        return isMirror(disk) && holders.size() == disk.layout().coding().pieces();
    }

    static List<HostId> holders(FabricState state, VirtualDisk disk) {
        return state.storage().drives().stream()
                .filter(drive -> disk.layout().piecesOn(drive.id().index()) > 0)
                .map(Drive::host)
                .distinct()
                .sorted(Comparator.comparingInt(HostId::index))
                .toList();
    }

    private static String percent(double share) {
        return Math.round(100 * share) + "%";
    }
}
