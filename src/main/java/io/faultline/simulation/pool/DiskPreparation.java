package io.faultline.simulation.pool;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.SanAccess;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.command.PoolCommand.PrepareDisk;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.PoolEvent.DiskPrepared;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.DriveLetters;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.DiskSetup;
import io.faultline.fabric.storage.DiskSetup.Step;
import io.faultline.fabric.storage.Drive;
import io.faultline.kernel.Turn;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Initializes, partitions, formats and erases local drives (ledger `storage.disk-preparation`). Codes and messages
/// are those of the Storage Management API.
public final class DiskPreparation {
    private DiskPreparation() {}

    static void decide(PrepareDisk c, Turn<FabricState, Event, Timer> turn) {
        Drive drive = turn.state().storage().drive(c.drive());
        Refusal failure = check(turn.state(), drive, c);
        if (failure != null) {
            refuse(turn, c.drive(), failure);
            return;
        }
        DiskSetup next = drive.setup().after(c.step(), c.value(), c.label());
        turn.emit(new DiskPrepared(
                c.drive(),
                next.offline(),
                next.readOnly(),
                next.partitionStyle(),
                next.partitioned(),
                next.driveLetter(),
                next.fileSystem(),
                next.label()));
        if (drive.setup().partitioned() && !next.partitioned()) {
            SpacesDirect.pool(drive.host(), turn);
            SpacesDirect.update(turn);
        }
    }

    private static @Nullable Refusal check(FabricState state, Drive drive, PrepareDisk c) {
        if (drive.pool() != null) {
            return new Refusal("InPool", "InPool", drive.id() + " is in the storage pool " + drive.pool() + ".");
        }
        if (!drive.condition().answers() || !state.host(drive.host()).isRunning()) {
            return new Refusal("NotReached", "NotReached", drive.id() + " is not responding.");
        }
        boolean letterInUse = c.step() == Step.PARTITION && isLetterInUse(state, drive, c.value());
        return check(drive.id(), drive.setup(), drive.model().sizeBytes(), c.step(), c.value(), letterInUse)
                .orElse(null);
    }

    /// Returns why a local drive or a SAN disk cannot take a step now.
    public static Optional<Refusal> check(
            Object disk, DiskSetup setup, long sizeBytes, Step step, String value, boolean letterInUse) {
        return Optional.ofNullable(
                switch (step) {
                    case ONLINE, OFFLINE, WRITABLE, READ_ONLY -> null;
                    case INITIALIZE -> checkInitialization(setup, sizeBytes, value);
                    case CLEAR, CLEAR_WITH_DATA, PARTITION, FORMAT -> {
                        if (setup.isRaw()) {
                            yield storage(41000, "DiskNotInitialized", "The disk has not been initialized.");
                        } else if (setup.offline()) {
                            yield storage(41003, "DiskOffline", "The disk is offline.");
                        } else if (setup.readOnly()) {
                            yield storage(41002, "DiskReadOnly", "The disk is read only.");
                        }
                        yield checkPartitions(disk, setup.partitioned(), step, letterInUse);
                    }
                });
    }

    private static @Nullable Refusal checkInitialization(DiskSetup setup, long sizeBytes, String style) {
        if (!setup.isRaw()) {
            return storage(41001, "DiskInitialized", "The disk has already been initialized.");
        }
        return style.equals("MBR") && sizeBytes > 2L << 40
                ? new Refusal(
                        "NotModelled",
                        "NotModelled",
                        "MBR on a disk larger than 2 TB is not supported in this simulator.")
                : null;
    }

    private static @Nullable Refusal checkPartitions(Object disk, boolean partitioned, Step step, boolean letterInUse) {
        if (step == Step.CLEAR && partitioned) {
            return storage(41008, "DiskHasData", "The disk contains data partitions. To erase them, use -RemoveData.");
        } else if (step == Step.FORMAT && !partitioned) {
            return new Refusal("NoPartition", "NoPartition", disk + " has no partition to format.");
        } else if (step == Step.PARTITION && partitioned) {
            return storage(40000, "NotEnoughCapacity", "Not enough available capacity.");
        } else if (step == Step.PARTITION && letterInUse) {
            return storage(42002, "AccessPathInUse", "The requested access path is already in use.");
        }
        return null;
    }

    private static boolean isLetterInUse(FabricState state, Drive drive, String letter) {
        return letter.equals("C")
                || SanAccess.luns(state, drive.host()).stream()
                        .anyMatch(disk -> DriveLetters.find(state, disk).equals(Optional.of(letter)))
                || (!letter.isEmpty()
                        && state.storage().drives().stream()
                                .anyMatch(other -> other.host().equals(drive.host())
                                        && other.setup().driveLetter().equals(letter)));
    }

    private static Refusal storage(int code, String reason, String text) {
        return new Refusal("StorageWMI " + code, reason, text);
    }
}
