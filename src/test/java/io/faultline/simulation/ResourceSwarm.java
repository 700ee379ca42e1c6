package io.faultline.simulation;

import io.faultline.connectivity.ClusterResource;
import io.faultline.connectivity.ClusterResources;
import io.faultline.connectivity.SanAccess;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.DependencyExpression;
import io.faultline.fabric.cluster.PrivateProperty;
import io.faultline.fabric.cluster.ResourceType;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.ResourceCommand;
import io.faultline.fabric.command.SanCommand;
import io.faultline.fabric.command.StorageCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.IscsiInitiator;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.DiskSetup;
import io.faultline.fabric.storage.Lun;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.storage.VolumeTrouble;
import io.faultline.fabric.vm.RoleProperty;
import io.faultline.kernel.Dice;
import io.faultline.testing.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// Random commands for cluster groups, resources and raw SAN disks, in one run out of five.
@NullMarked
final class ResourceSwarm {
    private static final String GROUP = "GATE";
    private static final List<String> GROUPS = List.of(GROUP, GROUP, "Spare");
    private static final List<String> NAMES = List.of("Address", "Name", "Broker", "Other");
    private static final List<ResourceType> TYPES = List.of(
            ResourceType.IP_ADDRESS,
            ResourceType.NETWORK_NAME,
            ResourceType.REPLICA_BROKER,
            ResourceType.PHYSICAL_DISK);
    private static final String PORTAL = "10.9.9.9";
    private static final String SAN = "RAWSAN";

    private final FabricState state;
    private final Dice dice;
    private final int act;

    private ResourceSwarm(FabricState state, Dice dice, int act) {
        this.state = state;
        this.dice = dice;
        this.act = act;
    }

    static boolean selects(long seed) {
        return seed % 5 == 2;
    }

    /// Adds a raw disk behind a portal, to which no host is connected.
    static FabricState withRawDisk(FabricState state) {
        VolumeTrouble access = VolumeTrouble.NONE;
        for (Host host : state.hosts()) {
            access = access.withSession(host.id(), false);
        }
        return state.withLun(new Volume(new VolumeId("RAW", state.nextVolume()), SAN, null, null, Sizes.gib(200), 1e9)
                .withCsv(false)
                .withLun(Lun.raw(new Lun.Target(PORTAL, "", List.of())))
                .withTrouble(access));
    }

    /// Returns one command; `act` must differ between calls.
    static Command next(FabricState state, Dice dice, int act) {
        var swarm = new ResourceSwarm(state, dice, act);
        return state.clusters().isEmpty() || swarm.roll("family", 3) == 0
                ? swarm.san()
                : swarm.resource(SwarmCommands.cluster(state, dice, act));
    }

    private int roll(String what, int bound) {
        return dice.roll("resource", what, act, bound);
    }

    private <T> T pick(String what, List<T> from) {
        return from.get(roll(what, from.size()));
    }

    private Command resource(Cluster cluster) {
        ClusterId id = cluster.id();
        List<ClusterResource> others = ClusterResources.of(state, cluster).all().stream()
                .filter(one -> one.vm() == null)
                .toList();
        List<ClusterResource> added =
                others.stream().filter(one -> one.id().isAdded()).toList();
        List<ClusterResource> disks =
                others.stream().filter(one -> one.disk() != null).toList();
        ClusterResource any = pick("any", others);
        ClusterResource own = added.isEmpty() ? any : pick("own", added);
        ClusterResource disk = disks.isEmpty() ? any : pick("disk", disks);
        String group = pick("group", GROUPS);
        boolean on = roll("on", 5) < 3;
        int kind = roll("type", TYPES.size());
        return switch (roll("kind", 24)) {
            case 0 -> new ResourceCommand.AddGroup(id, group, on);
            case 1, 2 ->
                new ResourceCommand.AddServerRole(
                        id, group, on ? "" : state.networks().getFirst().address(60));
            case 3 -> new ResourceCommand.RemoveGroup(id, group, on);
            case 4 -> new ResourceCommand.RenameGroup(id, group, pick("new", GROUPS));
            case 5 -> new ResourceCommand.MoveGroup(id, group, on ? null : pick("node", cluster.nodes()));
            case 6, 7 -> new ResourceCommand.SetGroupState(id, group, on);
            case 8, 9 -> new ResourceCommand.AddResource(id, NAMES.get(kind), TYPES.get(kind), group);
            case 10 -> new ResourceCommand.RemoveResource(id, (on ? own : any).name());
            case 11 -> new ResourceCommand.RenameResource(id, any.name(), pick("new", NAMES));
            case 12 -> new ResourceCommand.MoveResource(id, own.name(), group);
            case 13, 14 -> new ResourceCommand.SetResourceState(id, (roll("which", 2) == 0 ? own : disk).name(), on);
            case 15 -> new ResourceCommand.SetDiskMaintenance(id, disk.name(), !disk.isInMaintenance());
            case 16, 17, 18 -> new ResourceCommand.TestResourceFailure(id, any.name());
            case 19, 20, 21 ->
                new ResourceCommand.SetDependencies(
                        id, own.name(), dependencies(own, added.isEmpty() ? others : added));
            case 22 -> new ResourceCommand.SetPrivateProperties(id, own.name(), properties(own, on));
            default ->
                new ResourceCommand.SetResourcePolicy(id, any.name(), RoleProperty.RESTART_ACTION, roll("action", 4));
        };
    }

    /// Mostly the dependency that makes a broker work.
    private DependencyExpression dependencies(ClusterResource dependent, List<ClusterResource> candidates) {
        ResourceType needed =
                dependent.type() == ResourceType.REPLICA_BROKER ? ResourceType.NETWORK_NAME : ResourceType.IP_ADDRESS;
        List<String> suitable = candidates.stream()
                .filter(one -> one.type() == needed)
                .map(ClusterResource::name)
                .toList();
        return suitable.isEmpty() || roll("wrong", 4) == 0
                ? DependencyExpression.NONE.and(pick("provider", candidates).name())
                : new DependencyExpression(List.of(suitable));
    }

    private List<PrivateProperty.Value> properties(ClusterResource resource, boolean valid) {
        return resource.type() == ResourceType.IP_ADDRESS
                ? List.of(
                        new PrivateProperty.Value(
                                PrivateProperty.NETWORK,
                                state.networks().getFirst().id().name()),
                        new PrivateProperty.Value(PrivateProperty.ENABLE_DHCP, valid ? "1" : "2"))
                : List.of(new PrivateProperty.Value(PrivateProperty.DNS_NAME, valid ? "GATE2" : "no name"));
    }

    /// Mostly the next step toward a cluster disk.
    private Command san() {
        Volume disk = SanAccess.luns(state).getFirst();
        Lun lun = Objects.requireNonNull(disk.lun());
        HostId host = state.hosts().stream()
                .map(Host::id)
                .filter(one -> !disk.trouble().hasPath(one) && state.isNode(one))
                .findFirst()
                .orElse(state.hosts().getFirst().id());
        IscsiInitiator initiator = SanAccess.initiator(state, host);
        if (roll("stray", 4) == 0) {
            HostId other = pick("host", state.hosts()).id();
            return switch (roll("step", 5)) {
                case 0 -> new SanCommand.StartInitiator(other);
                case 1 -> new SanCommand.SetInitiatorStartup(other, roll("automatic", 2) == 0);
                case 2 ->
                    SanAccess.hasSession(state, other, SAN)
                            ? new SanCommand.RegisterSession(other, SAN)
                            : new SanCommand.AddTargetPortal(other, "10.9.9.8");
                default -> prepare(other, disk, pick("preparation", List.of(DiskSetup.Step.values())));
            };
        } else if (!disk.trouble().hasPath(host)) {
            return initiator.portals().isEmpty()
                    ? new SanCommand.AddTargetPortal(host, PORTAL)
                    : new StorageCommand.ConnectTarget(host, SAN, act % 3 > 0);
        } else if (disk.isUnformatted() || state.clusters().isEmpty()) {
            DiskSetup setup = lun.setupOn(host);
            DiskSetup.Step next = setup.partitioned() ? DiskSetup.Step.FORMAT : DiskSetup.Step.PARTITION;
            return prepare(
                    host,
                    disk,
                    setup.isRaw() ? DiskSetup.Step.INITIALIZE : setup.offline() ? DiskSetup.Step.ONLINE : next);
        }
        ClusterId cluster = state.clusters().getFirst().id();
        return disk.cluster() == null
                ? new StorageCommand.AddClusterDisk(cluster, disk.id())
                : new StorageCommand.AddSharedVolume(cluster, disk.id());
    }

    private static Command prepare(HostId host, Volume disk, DiskSetup.Step step) {
        String value = step == DiskSetup.Step.INITIALIZE ? "GPT" : step == DiskSetup.Step.FORMAT ? "NTFS" : "";
        return new SanCommand.PrepareLun(host, disk.id(), step, value, "", 0);
    }

    /// Returns the commands that end maintenance and bring disks online.
    static List<Command> repairs(FabricState state) {
        List<Command> repairs = new ArrayList<>();
        for (Volume disk : state.volumes()) {
            if (disk.storage().equals(SAN)
                    && disk.coordinator() == null) { // its sessions may have ended with a restart
                disk.trouble().signedOff().forEach(host -> repairs.add(new StorageCommand.ConnectTarget(host, SAN)));
            }
        }
        for (Cluster cluster : state.clusters()) {
            for (ClusterResource resource : ClusterResources.of(state, cluster).all()) {
                Volume disk = resource.disk();
                if (resource.isInMaintenance()) {
                    repairs.add(new ResourceCommand.SetDiskMaintenance(cluster.id(), resource.name(), false));
                } else if (disk != null && disk.resource().offline()) {
                    repairs.add(new ResourceCommand.SetResourceState(cluster.id(), resource.name(), true));
                }
            }
        }
        return repairs;
    }
}
