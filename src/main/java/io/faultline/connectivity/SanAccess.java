package io.faultline.connectivity;

import io.faultline.fabric.HostId;
import io.faultline.fabric.host.IscsiInitiator;
import io.faultline.fabric.state.DriveLetters;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Lun;
import io.faultline.fabric.storage.Volume;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Decides which SAN disks and iSCSI targets a host sees (ledger `storage.iscsi`).
public final class SanAccess {
    private static final String AUTHORITY = "iqn.2012-09.com.contoso:";

    private SanAccess() {}

    /// Returns the disks that started raw, whether or not they are formatted now.
    public static List<Volume> luns(FabricState state) {
        return state.shelf().all().stream()
                .filter(volume -> volume.lun() != null)
                .toList();
    }

    /// Returns the disks of [#luns] that a host has a working path to.
    public static List<Volume> luns(FabricState state, HostId host) {
        return luns(state).stream().filter(disk -> answers(disk, host)).toList();
    }

    public static boolean answers(Volume disk, HostId host) {
        return disk.trouble().hasPath(host)
                && (disk.isUnformatted() || !disk.trouble().lost());
    }

    /// Returns all disks on shared storage, including those that are not formatted.
    public static List<Volume> disks(FabricState state) {
        return Stream.concat(
                        state.volumes().stream().filter(volume -> volume.isOnSharedStorage() && !volume.share()),
                        luns(state).stream().filter(Volume::isUnformatted))
                .toList();
    }

    /// Returns how a SAN presents its disks. One with formatted volumes needs no portal and admits every host.
    public static Lun.Target target(FabricState state, String storage) {
        return luns(state).stream()
                .filter(disk -> disk.storage().equals(storage))
                .map(disk -> Objects.requireNonNull(disk.lun()).target())
                .findFirst()
                .orElse(new Lun.Target("", "", List.of()));
    }

    /// Returns the iSCSI qualified name that a SAN has unless its blueprint gives another one.
    public static String defaultAddress(String storage) {
        return AUTHORITY + storage;
    }

    public static String address(FabricState state, String storage) {
        String address = target(state, storage).address();
        return address.isEmpty() ? defaultAddress(storage) : address;
    }

    public static List<String> storages(FabricState state) {
        return disks(state).stream()
                .filter(disk -> !disk.isPooled())
                .map(Volume::storage)
                .distinct()
                .toList();
    }

    public static String sessionId(HostId host, String storage) {
        HexFormat hex = HexFormat.of();
        return "ffffe000" + hex.toHexDigits(host.name().hashCode()) + "-40000137" + hex.toHexDigits(storage.hashCode());
    }

    /// Returns whether a host can see the target of a SAN and connect to it.
    public static boolean isDiscovered(FabricState state, HostId host, String storage) {
        Lun.Target target = target(state, storage);
        return target.admits(host)
                && (target.portal().isEmpty()
                        || hasSession(state, host, storage)
                        || state.host(host).software().initiator().portals().contains(target.portal()));
    }

    public static boolean hasSession(FabricState state, HostId host, String storage) {
        return disks(state).stream()
                .filter(volume -> volume.storage().equals(storage))
                .noneMatch(volume -> volume.trouble().signedOff().contains(host));
    }

    /// Returns whether a host has a working path to any disk of a SAN.
    public static boolean reachesTarget(FabricState state, HostId host, String storage) {
        return StorageAccess.reachesTarget(state, host, storage)
                || luns(state).stream()
                        .anyMatch(disk -> disk.isUnformatted() && disk.storage().equals(storage));
    }

    /// Returns the initiator of a host. It is already running if the host uses a SAN that needs no portal.
    public static IscsiInitiator initiator(FabricState state, HostId host) {
        IscsiInitiator stored = state.host(host).software().initiator();
        boolean preset = stored.equals(IscsiInitiator.STOPPED)
                && disks(state).stream()
                        .anyMatch(disk -> !disk.isPooled() && isDiscovered(state, host, disk.storage()));
        return preset ? new IscsiInitiator(true, true, List.of()) : stored;
    }

    /// Returns the drive letters that are in use on a host.
    public static List<String> usedLetters(FabricState state, HostId host) {
        List<String> letters = new ArrayList<>(List.of("C"));
        letters.addAll(DriveLetters.of(state, host).keySet());
        DriveLetters.ofSharedDisks(state).forEach((letter, disk) -> {
            if (state.volume(disk).lun() == null) {
                letters.add(letter);
            }
        });
        state.storage().drives().stream()
                .filter(drive -> drive.host().equals(host))
                .forEach(drive -> letters.add(drive.setup().driveLetter()));
        luns(state, host).stream()
                .filter(disk -> !disk.isCsv())
                .forEach(disk ->
                        letters.add(Objects.requireNonNull(disk.lun()).setup().driveLetter()));
        return letters;
    }
}
