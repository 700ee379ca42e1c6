package io.faultline.simulation.storage;

import static io.faultline.simulation.support.Reaction.onAny;

import io.faultline.fabric.VirtualDiskId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.FileEvent;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.MigrationEvent.MigrationLifeEvent;
import io.faultline.fabric.event.PoolEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.storage.VolumeTrouble;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.precondition.VolumeSpace;
import io.faultline.simulation.support.Reaction;
import java.util.List;

/// A volume stops being full when anything frees space on it (ledger `storage.full`).
public final class FullVolumes {
    public static final List<Reaction> REACTIONS = List.of(onAny(
            (e, turn) -> release(turn),
            HardwareEvent.class,
            FileEvent.class,
            StorageEvent.class,
            PoolEvent.class,
            ReplicationEvent.class,
            MigrationLifeEvent.class));

    /// More than a replication log frees by itself from one cycle to the next.
    private static final long MIN_FREED_BYTES = 1L << 30;

    private FullVolumes() {}

    static VolumeTrouble filled(FabricState state, StorageEvent.VolumeFilled event, SimTime at) {
        Volume volume = state.volume(event.volume());
        return event.byFiles()
                ? volume.trouble().filledByFiles(Math.max(0, unused(state, volume, at)))
                : volume.trouble()
                        .withFull(true)
                        .withFiller(
                                isPoolExhausted(state, volume)
                                        ? volume.trouble().filler()
                                        : fillerBytes(state, volume));
    }

    private static void release(Turn<FabricState, Event, Timer> turn) {
        for (Volume volume : turn.state().volumes()) {
            Long remainder = volume.trouble().remainder();
            boolean hasFiller = volume.trouble().filler() > 0;
            if (volume.trouble().full()
                    && (remainder != null || hasFiller)
                    && unused(turn.state(), volume, turn.now()) > (remainder == null ? MIN_FREED_BYTES : remainder)
                    && !isPoolExhausted(turn.state(), volume)) {
                turn.emit(new StorageEvent.VolumeFreed(volume.id(), hasFiller));
            }
        }
    }

    private static boolean isPoolExhausted(FabricState state, Volume volume) {
        VirtualDiskId disk = volume.disk();
        return disk != null && state.storage().disk(disk).health().starved();
    }

    private static long unused(FabricState state, Volume volume, SimTime now) {
        return volume.sizeBytes() - VolumeSpace.used(state, volume.id(), now);
    }

    /// The filler also takes the space of unfinished copies, so that their failure frees nothing.
    private static long fillerBytes(FabricState state, Volume volume) {
        return Math.max(
                0,
                volume.sizeBytes()
                        - VolumeSpace.diskFiles(state, volume.id())
                        - VolumeSpace.recoveryPoints(state, volume.id()));
    }
}
