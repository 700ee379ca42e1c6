package io.faultline.simulation.resource;

import static io.faultline.simulation.support.Refusals.refuse;

import io.faultline.connectivity.Connectivity;
import io.faultline.connectivity.SanAccess;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.command.SanCommand;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.SanEvent;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.IscsiInitiator;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.DiskSetup;
import io.faultline.fabric.storage.DiskSetup.Step;
import io.faultline.fabric.storage.FileSystem;
import io.faultline.fabric.storage.Lun;
import io.faultline.fabric.storage.Volume;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Turn;
import io.faultline.precondition.DiskPreconditions;
import io.faultline.precondition.VolumeSpace;
import io.faultline.simulation.pool.DiskPreparation;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Sets up the iSCSI initiator of a host, and prepares SAN disks (ledger `storage.raw-disks`).
///
/// ```
/// RAW, offline ── Initialize-Disk ──► GPT, online ── New-Partition ──► partitioned ── Format-Volume ──► volume
///       ▲────────────────────────────────────── Clear-Disk ──────────────────────────────────────────────┘
/// ```
public final class SanSetup {
    /// The Microsoft Reserved partition of a GPT disk, which is also left free on an MBR disk here.
    private static final long RESERVED_BYTES = 16L << 20;

    private SanSetup() {}

    public static void decide(SanCommand command, Turn<FabricState, Event, Timer> turn) {
        HostId host = command.host();
        if (!turn.state().host(host).isRunning()) {
            refuse(
                    turn,
                    host,
                    "0x800706BA",
                    "HostNotRunning",
                    "The RPC server is unavailable: " + host + " is not responding.");
            return;
        }
        IscsiInitiator initiator = SanAccess.initiator(turn.state(), host);
        switch (command) {
            case SanCommand.StartInitiator _ -> turn.emit(new SanEvent.InitiatorSet(host, true, initiator.automatic()));
            case SanCommand.SetInitiatorStartup c ->
                turn.emit(new SanEvent.InitiatorSet(host, initiator.running(), c.automatic()));
            case SanCommand.AddTargetPortal c -> addPortal(c, initiator, turn);
            case SanCommand.RegisterSession c -> turn.emit(new SanEvent.IscsiPersistenceSet(host, c.storage(), true));
            case SanCommand.PrepareLun c -> prepare(c, turn);
        }
    }

    private static void addPortal(
            SanCommand.AddTargetPortal c, IscsiInitiator initiator, Turn<FabricState, Event, Timer> turn) {
        FabricState state = turn.state();
        boolean answers = !c.address().isEmpty()
                && Connectivity.isPlugged(state, c.host())
                && SanAccess.storages(state).stream()
                        .anyMatch(storage ->
                                SanAccess.target(state, storage).portal().equalsIgnoreCase(c.address()));
        if (!initiator.running()) {
            refuse(
                    turn,
                    c.host(),
                    Refusal.of(
                            "0xEFFF003E",
                            "InitiatorNotRunning",
                            "The Microsoft iSCSI Initiator Service is not running on " + c.host(),
                            "",
                            "Run Start-Service MSiSCSI."));
        } else if (!answers) {
            refuse(
                    turn,
                    c.host(),
                    "0xEFFF0003",
                    "ConnectionFailed",
                    "Connection failed: " + c.host() + " cannot reach an iSCSI target portal at '" + c.address()
                            + "'.");
        } else {
            turn.emit(new SanEvent.TargetPortalAdded(c.host(), c.address().toLowerCase(Locale.ROOT)));
        }
    }

    private static void prepare(SanCommand.PrepareLun c, Turn<FabricState, Event, Timer> turn) {
        Volume disk = turn.state().volume(c.disk());
        Optional<Refusal> refusal = check(turn.state(), disk, c);
        if (refusal.isPresent()) {
            refuse(turn, c.disk(), List.of(refusal.get()));
            return;
        }
        boolean partitioned = Objects.requireNonNull(disk.lun())
                .setup()
                .after(c.step(), c.value(), c.label())
                .partitioned();
        long bytes = c.step() != Step.PARTITION
                ? disk.sizeBytes()
                : c.partitionBytes() == 0 ? disk.diskBytes() - RESERVED_BYTES : c.partitionBytes();
        turn.emit(
                new SanEvent.LunPrepared(c.host(), c.disk(), c.step(), c.value(), c.label(), partitioned ? bytes : 0));
    }

    private static Optional<Refusal> check(FabricState state, Volume disk, SanCommand.PrepareLun c) {
        Lun lun = disk.lun();
        if (lun == null || !SanAccess.answers(disk, c.host())) {
            return refusal("NotReached", "NotReached", c.host() + " has no path to the SAN disk " + disk.id() + ".");
        }
        boolean clustered = disk.cluster() != null;
        boolean mayFormat = c.step() == Step.FORMAT
                && disk.resource().maintenance()
                && c.host().equals(disk.coordinator());
        if (clustered && !mayFormat) {
            return refusal(
                    "StorageWMI 41018",
                    "DiskIsClustered",
                    "The specified object is managed by the Microsoft Failover Clustering component. To format the"
                            + " disk, put it in maintenance mode and use its owner node. For other changes, remove it from the cluster.");
        }
        DiskSetup setup = clustered ? lun.setup() : lun.setupOn(c.host());
        long free = disk.diskBytes() - RESERVED_BYTES;
        if (c.step() == Step.PARTITION
                && setup.partitioned()
                && c.partitionBytes() <= free - disk.sizeBytes()
                && disk.sizeBytes() < free) {
            return refusal(
                    "NotModelled", "NotModelled", "A second partition on a disk is not supported in this simulator.");
        }
        boolean letterInUse =
                !c.value().isEmpty() && SanAccess.usedLetters(state, c.host()).contains(c.value());
        return DiskPreparation.check(disk.id(), setup, disk.diskBytes(), c.step(), c.value(), letterInUse)
                .or(() -> c.step() == Step.PARTITION && (c.partitionBytes() > free || free <= 0)
                        ? refusal("StorageWMI 40000", "NotEnoughCapacity", "Not enough available capacity.")
                        : Optional.empty())
                .or(() -> c.step() != Step.ONLINE && c.step() != Step.WRITABLE && isInUse(state, disk)
                        ? refusal(
                                "NotModelled",
                                "NotModelled",
                                "Changing a disk that stores virtual machines is not supported in this simulator.")
                        : Optional.empty());
    }

    private static boolean isInUse(FabricState state, Volume disk) {
        return DiskPreconditions.isUsed(state, disk)
                || (!disk.isUnformatted() && VolumeSpace.free(state, disk, SimTime.ZERO) < disk.sizeBytes());
    }

    private static Optional<Refusal> refusal(String code, String reason, String text) {
        return Optional.of(new Refusal(code, reason, text));
    }

    public static FabricState evolve(FabricState state, SanEvent event) {
        IscsiInitiator old = SanAccess.initiator(state, event.host());
        return switch (event) {
            case SanEvent.InitiatorSet e ->
                with(
                        state,
                        e.host(),
                        new IscsiInitiator(e.serviceRunning(), e.automaticStart(), old.portals(), old.temporary()));
            case SanEvent.TargetPortalAdded e -> {
                List<String> portals = Stream.concat(old.portals().stream(), Stream.of(e.portal()))
                        .distinct()
                        .toList();
                yield with(
                        state, e.host(), new IscsiInitiator(old.running(), old.automatic(), portals, old.temporary()));
            }
            case SanEvent.IscsiPersistenceSet e ->
                with(state, e.host(), old.withTemporary(e.storage(), !e.persistent()));
            case SanEvent.IscsiSessionEnded e -> {
                FabricState next = with(state, e.host(), old.withTemporary(e.storage(), false));
                for (Volume disk : SanAccess.disks(state)) {
                    if (disk.storage().equals(e.storage())) {
                        Volume left = disk.withTrouble(disk.trouble().withSession(e.host(), false));
                        next = disk.isUnformatted() ? next.withLun(left) : next.withVolume(left);
                    }
                }
                yield next;
            }
            case SanEvent.LunPrepared e -> prepared(state, e);
        };
    }

    private static FabricState with(FabricState state, HostId id, IscsiInitiator initiator) {
        Host host = state.host(id);
        return state.withHost(host.withSoftware(host.software().withInitiator(initiator)));
    }

    private static FabricState prepared(FabricState state, SanEvent.LunPrepared event) {
        Volume disk = state.volume(event.volume());
        Lun old = Objects.requireNonNull(disk.lun());
        Lun lun = old.with(
                event.host(), old.setupOn(event.host()).after(event.preparation(), event.setting(), event.label()));
        Volume next = disk.withLun(lun)
                .withSizes(event.partitionBytes() == 0 ? disk.diskBytes() : event.partitionBytes(), disk.diskBytes())
                .withFileSystem(
                        lun.setup().fileSystem().equals(FileSystem.REFS.toString())
                                ? FileSystem.REFS
                                : FileSystem.NTFS);
        return state.withLun(next);
    }
}
