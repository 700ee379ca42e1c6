package io.faultline.connectivity;

import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import java.util.Optional;

/// Whether a VM can read and write its disks from a node.
public final class StorageAccess {
    private StorageAccess() {}

    /// Now, or as soon as I/O that waits goes on.
    public static boolean has(FabricState fabric, Volume volume, HostId node) {
        if (volume.isCsv()) {
            return CsvAccess.of(fabric, volume, node).state() != CsvState.UNAVAILABLE
                    && fabric.node(node).cluster().equals(volume.cluster());
        }
        return !isGone(fabric, volume, node);
    }

    /// No I/O can succeed: waiting does not help. An isolated node has lost the volumes that its cluster shares
    /// (`02_heartbeat_failover/VMs of an isolated host`). Other nodes that are no members are not asked: the
    /// membership judges their VMs.
    public static boolean isGone(FabricState fabric, Volume volume, HostId node) {
        if (volume.trouble().lost()) {
            return true;
        }
        if (volume.cluster() == null) {
            HostId whose = volume.coordinator();
            return whose == null ? !volume.trouble().hasPath(node) : !whose.equals(node);
        }
        boolean up = fabric.cluster(volume.cluster()).up();
        return volume.csv()
                ? !fabric.isNode(node)
                        || !fabric.node(node).cluster().equals(volume.cluster())
                        || up && (volume.coordinator() == null || isIsolated(fabric, node))
                : !node.equals(volume.coordinator()) || !volume.trouble().hasPath(node);
    }

    private static boolean isIsolated(FabricState fabric, HostId host) {
        Node node = fabric.host(host).node();
        return node != null && node.state() == NodeState.ISOLATED;
    }

    /// For a role that is to go to a node: its disks must be within reach there.
    public static Optional<Refusal> refusal(FabricState fabric, Vm vm, HostId node) {
        Volume volume = findUnavailable(fabric, vm, node).orElse(null);
        if (!fabric.node(node).isMember() || volume == null) {
            return Optional.empty();
        }
        return Optional.of(
                volume.hasOneOwner()
                                && volume.coordinator() != null
                                && !volume.trouble().lost()
                        ? new Refusal(
                                "OneOwner",
                                "DiskHasOneOwner",
                                volume.id() + " is not a Cluster Shared Volume, so " + vm.id()
                                        + " can run only on the node that owns the disk. All VMs on the disk move together with it.")
                        : new Refusal(
                                "0x80070002",
                                "StorageUnavailable",
                                "The system cannot find the file specified: " + node + " cannot access " + volume.id()
                                        + ", where " + vm.id() + " is stored."));
    }

    /// Returns whether the node has access to every volume of the VM.
    public static boolean has(FabricState fabric, Vm vm, HostId node) {
        return findUnavailable(fabric, vm, node).isEmpty();
    }

    /// Returns the first volume of the VM to which the node has no access.
    public static Optional<Volume> findUnavailable(FabricState fabric, Vm vm, HostId node) {
        for (VolumeId id : vm.spec().volumes()) {
            if (!has(fabric, fabric.volume(id), node)) {
                return Optional.of(fabric.volume(id));
            }
        }
        return Optional.empty();
    }

    /// Returns whether any volume of the VM is gone for the node.
    public static boolean isGone(FabricState fabric, Vm vm, HostId node) {
        for (VolumeId id : vm.spec().volumes()) {
            Volume volume = fabric.volume(id);
            if (isGone(fabric, volume, node)
                    || (volume.isCsv()
                            && !fabric.isMember(node)
                            && (!vm.isClustered() || fabric.node(node).state() == NodeState.JOINING))) {
                return true;
            }
        }
        return false;
    }

    /// Returns the error for an operation on the files of a VM whose host cannot access them.
    public static Optional<Refusal> checkFiles(FabricState fabric, Vm vm) {
        return findUnavailable(fabric, vm, vm.owner())
                .map(volume -> new Refusal(
                        "0x80070003",
                        "StorageUnavailable",
                        "The system cannot find the path specified: " + vm.owner() + " cannot access " + volume.id()
                                + ", where '" + vm.id().title() + "' is stored."));
    }

    /// Returns the error for a change of settings if the host cannot write the VM's configuration file.
    public static Optional<Refusal> checkConfiguration(FabricState fabric, Vm vm) {
        return has(fabric, fabric.volume(vm.spec().volume()), vm.owner()) ? Optional.empty() : checkFiles(fabric, vm);
    }

    /// Returns whether a host has a working path to any disk of a SAN.
    public static boolean reachesTarget(FabricState fabric, HostId host, String storage) {
        return fabric.volumes().stream()
                .anyMatch(volume -> volume.storage().equals(storage)
                        && !volume.trouble().cutOff().contains(host));
    }
}
