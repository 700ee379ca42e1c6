package io.faultline.console.cmdlet.storage;

import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.StorageIds;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.DriveId;
import io.faultline.fabric.PoolId;
import io.faultline.fabric.VirtualDiskId;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Names of pools, virtual disks and drives, which may have wildcards.
final class Pools {
    private Pools() {}

    /// Returns the names of a parameter without the primordial pool, which an unfiltered `Get-StoragePool` includes.
    static List<String> concreteNames(Call call, String parameter) {
        List<String> names = new ArrayList<>(call.texts(parameter));
        if (names.removeIf(name -> isPrimordial(call, name))) {
            call.refuseOrWarn(primordialRefused(call), "It is skipped.");
        }
        return names;
    }

    private static boolean isPrimordial(Call call, String name) {
        return name.equalsIgnoreCase("Primordial")
                && call.state().storage().pools().stream()
                        .noneMatch(pool -> pool.id().name().equalsIgnoreCase(name));
    }

    private static ShellFailure primordialRefused(Call call) {
        return call.fails(
                ShellError.Kind.STATE,
                "NotSupported",
                "PrimordialPool",
                "This operation is not supported on primordial storage pools.",
                "Use Get-StoragePool -IsPrimordial $false.");
    }

    static PoolId pool(Call call, String name) {
        if (isPrimordial(call, name)) {
            throw primordialRefused(call);
        }
        List<StoragePool> pools = call.state().storage().pools().stream()
                .filter(pool -> isInSession(call, pool))
                .toList();
        List<PoolId> found = found(call, name, pools, StoragePool::id, Names.STORAGE_POOL);
        if (found.size() > 1) {
            throw call.fails(
                    ShellError.Kind.CLUSTER,
                    "TooManyObjects",
                    "TooManyObjects",
                    "The name '" + name + "' matches more than one storage pool.",
                    "Specify a single pool, such as '" + found.getFirst() + "'.");
        }
        return found.getFirst();
    }

    static List<VirtualDiskId> disks(Call call, String name) {
        List<VirtualDisk> disks = call.state().storage().disks().stream()
                .filter(disk -> isInSession(call, call.state().storage().pool(disk.pool())))
                .toList();
        return found(call, name, disks, VirtualDisk::id, Names.VIRTUAL_DISK);
    }

    static List<DriveId> drives(Call call, String name) {
        List<Drive> drives = call.state().storage().drives().stream()
                .filter(drive -> !call.has("CimSession") || CimSession.sees(call, drive.host()))
                .toList();
        return found(call, name, drives, Drive::id, Names.DRIVE);
    }

    static List<DriveId> drivesByNameOrSerial(Call call, String text) {
        List<DriveId> bySerial = call.state().storage().drives().stream()
                .filter(drive -> PoolRows.serial(drive).equalsIgnoreCase(text))
                .map(Drive::id)
                .toList();
        return bySerial.isEmpty() ? drives(call, text) : bySerial;
    }

    private static <T, I> List<I> found(Call call, String name, List<T> all, Function<T, I> id, Names names) {
        List<I> ids = all.stream().map(id).toList();
        List<I> same =
                ids.stream().filter(i -> i.toString().equalsIgnoreCase(name)).toList();
        List<I> found = same.isEmpty() && Wildcard.isPattern(name)
                ? ids.stream().filter(i -> Wildcard.matches(name, i.toString())).toList()
                : same;
        if (found.isEmpty()) {
            String type = names == Names.DRIVE ? "PD" : names == Names.VIRTUAL_DISK ? "VD" : "SP";
            Budget.work((long) Budget.STEP * ids.size());
            found = ids.stream()
                    .filter(i -> StorageIds.uniqueId(type, i).equalsIgnoreCase(name)
                            || StorageIds.guid(type, i).equalsIgnoreCase(name))
                    .toList();
        }
        if (found.isEmpty()) {
            throw Lookup.unknown(
                    call, "CmdletizationQuery_NotFound_FriendlyName", "NotFound", missing(names, name), name, names);
        }
        return found;
    }

    private static String missing(Names names, String name) {
        String kind = names == Names.DRIVE
                ? "MSFT_PhysicalDisk"
                : names == Names.VIRTUAL_DISK ? "MSFT_VirtualDisk" : "MSFT_StoragePool";
        return "No " + kind + " objects found with property 'FriendlyName' equal to '" + name + "'.";
    }

    /// Returns the pool that a parameter names, or the only pool if the parameter is omitted.
    static PoolId namedOrOnly(Call call, String parameter) {
        return pool(call, call.text(parameter).orElse("*"));
    }

    /// Returns the drive with exactly this name, unless a host has the same name.
    static Optional<DriveId> findDrive(Call call, String name) {
        Budget.work(
                call.state().hosts().size() + call.state().storage().drives().size());
        if (call.state().hosts().stream().anyMatch(host -> host.id().name().equalsIgnoreCase(name))) {
            return Optional.empty();
        }
        return call.state().storage().drives().stream()
                .map(Drive::id)
                .filter(drive -> drive.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /// Only `-CimSession` limits what a name can mean: a line of a journal must find its pool from any session.
    static boolean isInSession(Call call, StoragePool pool) {
        return !call.has("CimSession") || CimSession.sees(call, pool.cluster());
    }
}
