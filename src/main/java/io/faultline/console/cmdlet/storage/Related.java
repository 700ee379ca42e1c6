package io.faultline.console.cmdlet.storage;

import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Row;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.PoolId;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// How the things of storage belong to each other, for the pipes between their cmdlets: a subsystem has a pool, a pool
/// has drives and virtual disks, and a virtual disk lies on some of the drives.
final class Related {
    private static final String SUBSYSTEM = "StorageSubSystem";
    private static final String NODE = "StorageNode";
    private static final String POOL = "StoragePool";
    private static final String DISK = "VirtualDisk";
    private static final String DRIVE = "PhysicalDisk";

    private Related() {}

    static Parameter subsystem() {
        return of(SUBSYSTEM, Names.OTHER, Kind.STORAGE_SUBSYSTEM);
    }

    static Parameter pool() {
        return of(POOL, Names.STORAGE_POOL, Kind.STORAGE_POOL);
    }

    /// A volume and the virtual disk under it have one name.
    static Parameter disk() {
        return Parameter.of(
                        DISK,
                        Names.VIRTUAL_DISK,
                        "Gets only the objects that are associated with the specified virtual disks.")
                .list()
                .called("Volume")
                .piped(Kind.VIRTUAL_DISK, Kind.FILE_SYSTEM_VOLUME);
    }

    static Parameter node() {
        return of(NODE, Names.HOST, Kind.STORAGE_NODE);
    }

    /// Returns a parameter that selects by the property of the same name; see [#has].
    static Parameter property(String name) {
        return Parameter.of(name, Names.OTHER, "Gets only the objects with the specified " + name + ".")
                .list();
    }

    static Parameter drive() {
        return of(DRIVE, Names.DRIVE, Kind.PHYSICAL_DISK);
    }

    static Parameter of(String name, Names names, Kind from) {
        return Parameter.of(name, names, "Gets only the objects that are associated with the specified objects.")
                .list()
                .piped(from);
    }

    static String subsystem(ClusterId cluster) {
        return "Clustered Windows Storage on " + cluster;
    }

    static boolean among(Call call, String parameter, String name) {
        return !call.has(parameter)
                || call.texts(parameter).stream().anyMatch(wanted -> Clusters.matches(wanted, name));
    }

    static boolean isAsked(Call call, StoragePool pool) {
        return isIn(call, pool)
                && any(call, DISK, disks(call), disk -> disk.pool().equals(pool.id()))
                && any(call, DRIVE, drives(call), drive -> pool.id().equals(drive.pool()));
    }

    static boolean isAsked(Call call, VirtualDisk disk) {
        return isIn(call, call.state().storage().pool(disk.pool()))
                && any(call, DISK, disks(call), disk::equals)
                && any(call, DRIVE, drives(call), drive -> holds(drive, disk));
    }

    static boolean isAsked(Call call, Drive drive) {
        PoolId pool = drive.pool();
        ClusterId cluster = pool != null
                ? call.state().storage().pool(pool).cluster()
                : call.state().isNode(drive.host())
                        ? call.state().node(drive.host()).cluster()
                        : null;
        return (CimSession.sees(call, drive.host()) || (cluster != null && CimSession.sees(call, cluster)))
                && among(call, POOL, pool == null ? "Primordial" : pool.name())
                && among(call, SUBSYSTEM, cluster == null ? "" : subsystem(cluster))
                && any(call, DRIVE, drives(call), drive::equals)
                && any(call, DISK, disks(call), disk -> holds(drive, disk));
    }

    /// By properties that have parameters of the same name, as `-HealthStatus Warning`.
    static boolean has(Call call, Row row, String... properties) {
        return Stream.of(properties)
                .allMatch(name -> !call.has(name) || among(call, name, String.valueOf(row.get(name))));
    }

    static boolean isIn(Call call, StoragePool pool) {
        return CimSession.sees(call, pool.cluster())
                && any(
                        call,
                        NODE,
                        call.texts(NODE).stream().map(name -> Lookup.host(call, name)),
                        call.state().cluster(pool.cluster()).nodes()::contains)
                && among(call, POOL, pool.id().name())
                && among(call, SUBSYSTEM, subsystem(pool.cluster()));
    }

    private static boolean holds(Drive drive, VirtualDisk disk) {
        return disk.layout().piecesOn(drive.id().index()) > 0;
    }

    private static <T> boolean any(Call call, String parameter, Stream<T> named, Predicate<T> which) {
        return !call.has(parameter) || named.anyMatch(which);
    }

    private static Stream<VirtualDisk> disks(Call call) {
        return call.texts(DISK).stream()
                .flatMap(name -> Pools.disks(call, name).stream())
                .map(call.state().storage()::disk);
    }

    private static Stream<Drive> drives(Call call) {
        return call.texts(DRIVE).stream()
                .flatMap(name -> Pools.drives(call, name).stream())
                .map(call.state().storage()::drive);
    }
}
