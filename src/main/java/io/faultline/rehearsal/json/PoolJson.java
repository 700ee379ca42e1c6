package io.faultline.rehearsal.json;

import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StorageJob;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.pool.DiskStatus;
import io.faultline.pool.DriveStatus;
import io.faultline.pool.PoolQuorum;
import io.faultline.pool.PoolSpace;
import io.faultline.pool.PoolSpeed;
import io.faultline.pool.PoolStatus;
import tools.jackson.databind.node.ObjectNode;

/// What is at the end of a run, of Storage Spaces Direct.
final class PoolJson {
    private PoolJson() {}

    static ObjectNode pool(FabricState state, StoragePool pool) {
        PoolQuorum votes = PoolQuorum.of(state, pool);
        PoolSpace space = PoolSpace.of(state, pool.id());
        PoolStatus status = PoolStatus.of(state, pool);
        return Json.object()
                .put("name", pool.id().name())
                .put("cluster", pool.cluster().name())
                .put("operationalStatus", status.toString())
                .put("healthStatus", status.health().toString())
                .put("readOnly", !pool.quorate())
                .put("readOnlyReason", pool.quorate() ? "None" : "Incomplete")
                .put("votes", votes.total())
                .put("held", votes.held())
                .put("needed", votes.needed())
                .put("rawBytes", space.rawBytes())
                .put("reserveBytes", space.reserveBytes())
                .put("usableRawBytes", space.usableBytes())
                .put("allocatedBytes", space.allocated());
    }

    static ObjectNode disk(FabricState state, VirtualDisk disk) {
        DiskStatus status = DiskStatus.of(state, disk);
        long size = state.volume(disk.volume()).diskBytes();
        PoolSpeed speed = PoolSpeed.of(state, disk);
        return Json.object()
                .put("name", disk.id().name())
                .put("pool", disk.pool().name())
                .put("operationalStatus", status.toString())
                .put("healthStatus", status.health().toString())
                .put(
                        "detachedReason",
                        status == DiskStatus.DETACHED
                                ? disk.health().attachment().toString()
                                : "None")
                .put("resiliency", disk.resiliency().toString())
                .put("layout", disk.layout().codingName())
                .put("physicalDiskRedundancy", disk.resiliency().redundancy())
                .put("sizeBytes", size)
                .put("footprintBytes", PoolSpace.footprint(state, disk))
                .put("readMicros", StrictMath.round(speed.readMicros()))
                .put("writeMicros", StrictMath.round(speed.writeMicros()))
                .put("staleBytes", StrictMath.round(disk.copies().behind()));
    }

    static ObjectNode drive(FabricState state, Drive drive) {
        DriveStatus status = DriveStatus.of(state, drive);
        ObjectNode node = Json.object()
                .put("name", drive.id().name())
                .put("host", drive.host().name())
                .put("mediaType", drive.model().media().toString())
                .put("busType", drive.model().bus().toString())
                .put("sizeBytes", drive.model().sizeBytes())
                .put("usage", drive.usage().toString())
                .put("operationalStatus", status.toString())
                .put("healthStatus", status.health().toString());
        return node.set("pool", Json.of(drive.pool()));
    }

    static ObjectNode job(StorageJob job) {
        return Json.object()
                .put("name", job.kind().toString())
                .put("virtualDisk", job.disk().name())
                .put("jobState", job.isUnderWay() ? "Running" : "Completed")
                .put("bytesTotal", StrictMath.round(job.bytes()));
    }
}
