package io.faultline.ui.fabric.text;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.Failback;
import io.faultline.fabric.event.AccessEvent;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.DirectoryEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.FileEvent;
import io.faultline.fabric.event.HardwareEvent;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.LifecycleEvent;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.NetworkEvent;
import io.faultline.fabric.event.PoolEvent;
import io.faultline.fabric.event.RecoveryEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.ResourceEvent;
import io.faultline.fabric.event.RoleEvent;
import io.faultline.fabric.event.SanEvent;
import io.faultline.fabric.event.StorageEvent;
import io.faultline.fabric.event.TaskEvent;
import io.faultline.fabric.event.UpdatingEvent;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.host.DownReason;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// What happened, as one short sentence in the present or past that begins with its subject.
public final class EventWords {
    private EventWords() {}

    public static String of(Event event) {
        return of(event, DisplayNames.NONE);
    }

    static String of(Event event, DisplayNames names) {
        return names.withVmTitles(sentence(event, names));
    }

    private static String sentence(Event event, DisplayNames names) {
        return switch (event) {
            case HostEvent e -> host(e);
            case NetworkEvent e -> NetworkWords.of(e, names);
            case ClusterEvent e -> cluster(e);
            case StorageEvent e -> StorageWords.of(e);
            case PoolEvent e -> PoolWords.of(e);
            case ReplicationEvent e -> ReplicationWords.of(e);
            case RecoveryEvent e -> RecoveryWords.of(e);
            case TaskEvent e -> TaskWords.of(e);
            case RoleEvent e -> RoleWords.of(e);
            case HardwareEvent e -> hardware(e, names);
            case FileEvent e -> FileWords.of(e);
            case ResourceEvent e -> ResourceWords.of(e);
            case SanEvent e -> ResourceWords.of(e);
            case AccessEvent e -> DirectoryWords.of(e);
            case DirectoryEvent e -> DirectoryWords.of(e);
            case LifecycleEvent e -> LifecycleWords.of(e);
            case UpdatingEvent e -> UpdatingWords.of(e);
            case VmEvent e -> vm(e);
            case MigrationEvent e -> MigrationWords.of(e, names);
            case Event.CommandRefused(String subject, var refusals, var _) ->
                subject + ": the operation failed. " + refused(refusals);
        };
    }

    private static String refused(List<Refusal> refusals) {
        return refusals.stream().map(Refusal::text).collect(Collectors.joining(" "));
    }

    private static String host(HostEvent event) {
        return switch (event) {
            case HostEvent.HostPowerLost(var host, var vms) -> host + " lost power" + with(vms);
            case HostEvent.HostHung(var host, var vms) -> host + " stopped responding" + with(vms);
            case HostEvent.HostCrashed(var host, var vms) -> host + " crashed with a stop error" + with(vms);
            case HostEvent.HostShutdownBegan(var host, var next) ->
                switch (next) {
                    case STAY_OFF -> host + " is shutting down";
                    case RESTART -> host + " is restarting";
                    case UPDATE_AND_RESTART -> host + " is installing an update and will restart";
                    case REINSTALL -> host + " is shutting down for reinstallation";
                };
            case HostEvent.HostShutDown(var host, var vms) -> host + " is off" + with(vms);
            case HostEvent.HostStarting(var host, var vms) ->
                host + " is starting" + (vms.isEmpty() ? "" : "; " + are(vms) + " off");
            case HostEvent.HostStarted(var host) -> host + " is up";
            case HostEvent.HostUpdated(var host) -> host + " installed an update";
            case HostEvent.HostUpdateFailed(var host) -> "The update on " + host + " failed to install";
            case HostEvent.HostUpdatesSpoiled(var host, int failures) ->
                failures == 0
                        ? "Updates can be installed on " + host + " again"
                        : failures < 0
                                ? "Updates will fail on " + host + " until it is repaired"
                                : "The next " + (failures == 1 ? "update will fail" : failures + " updates will fail")
                                        + " on " + host;
            case HostEvent.HostInstallBegan(var host, var version) ->
                host + " is being reinstalled with Windows Server " + version;
            case HostEvent.HostInstalled(var host, var version) -> host + " now runs Windows Server " + version;
        };
    }

    private static String with(Collection<VmId> vms) {
        return vms.isEmpty() ? "" : ", affecting " + Amounts.list(vms);
    }

    private static String are(Collection<VmId> vms) {
        return Amounts.list(vms) + (vms.size() == 1 ? " is" : " are");
    }

    private static String cluster(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.NodeIsolated(var node, var vms) ->
                node + " is Isolated" + (vms.isEmpty() ? "" : ", " + Amounts.vms(vms.size()) + " Unmonitored");
            case ClusterEvent.NodeQuarantined(var node, long seconds) ->
                node + " is Quarantined for " + Units.elapsed(Duration.ofSeconds(seconds));
            case ClusterEvent.NodeServiceFailed(var node) ->
                "The Cluster service on " + node + " terminated unexpectedly; the host is still running";
            case ClusterEvent.NodeDown(var node, DownReason reason) -> node + " is Down";
            case ClusterEvent.NodeJoining(var node) -> node + " is joining the cluster";
            case ClusterEvent.NodeRestarted(var node, int roles) ->
                node + " went down for a restart " + (roles == 0 ? "with no roles" : "with " + Amounts.vms(roles));
            case ClusterEvent.NodeUp(var node) -> node + " has joined the cluster"; // Up, or Paused as before
            case ClusterEvent.NodePaused(var node) -> node + " is Paused";
            case ClusterEvent.NodeResumed(var node, Failback failback) ->
                node + " was resumed" + (failback == Failback.NO_FAILBACK ? "" : " with failback of its drained roles");
            case ClusterEvent.NodeStopBegan(var node) -> node + " is leaving the cluster";
            case ClusterEvent.NodeDrainStarted(var node, var target) ->
                node + " is being drained" + (target == null ? "" : " to " + target);
            case ClusterEvent.NodeDrained(var node) -> node + " is drained";
            case ClusterEvent.NodeDrainFailed(var node, var staying, var why) ->
                "The drain of " + node + " failed: no node can host " + Amounts.list(staying);
            case ClusterEvent.NodeWeightSet(var node, int weight) -> "NodeWeight of " + node + " was set to " + weight;
            case ClusterEvent.ClusterPropertySet(var cluster, var property, int value) ->
                property + " of " + cluster + " was set to " + Amounts.count(value);
            case ClusterEvent.ClusterStopped(var cluster, var saved) ->
                cluster + " was stopped on all nodes" + (saved.isEmpty() ? "" : ", and its VMs were taken offline");
            case ClusterEvent.QuorumLost(var cluster, int votes, int needed, var stopped) ->
                cluster + " lost quorum: " + votes + (votes == 1 ? " vote, " : " votes, ") + needed + " required"
                        + (stopped.isEmpty() ? "" : "; " + are(stopped) + " off");
            case ClusterEvent.ClusterFormed(var cluster, var nodes, boolean forced) ->
                cluster + (forced ? " was started with forced quorum on " : " formed with ") + Amounts.list(nodes);
            case ClusterEvent.VotesAdjusted(var cluster, var voters, int witness, boolean forced) ->
                "Dynamic quorum adjusted the votes: " + Amounts.list(voters) + (voters.size() == 1 ? " has" : " have")
                        + " a vote" + (witness == 0 ? "" : ", and so does the witness");
            case ClusterEvent.NetworkCut(var cluster, var parts) ->
                String.join(
                        " cannot communicate with ",
                        parts.stream().map(Amounts::list).toList());
            case ClusterEvent.NetworkRepaired(var cluster) -> "The nodes of " + cluster + " can communicate again";
            case ClusterEvent.PartStopped(var cluster, var nodes, var stopped) ->
                Amounts.list(nodes) + " lost quorum and stopped the Cluster service"
                        + (stopped.isEmpty() ? "" : "; " + are(stopped) + " off");
            case ClusterEvent.WitnessSet(var cluster, var witness, boolean diskOnly) ->
                witness == null
                        ? cluster + " has no witness"
                        : diskOnly
                                ? "Quorum of " + cluster + " depends only on the disk " + witness.name()
                                : cluster + " now uses the witness " + witness.name() + " (" + witness.kind() + ")";
            case ClusterEvent.WitnessUnreached(var cluster, var nodes) ->
                nodes.isEmpty()
                        ? "All nodes of " + cluster + " can reach the witness again"
                        : Amounts.list(nodes) + " cannot reach the witness";
            case ClusterEvent.PreferredSiteSet e ->
                e.preferred() == null
                        ? e.cluster() + " has no preferred site"
                        : "The preferred site of " + e.cluster() + " was set to " + e.preferred();
            case ClusterEvent.WitnessLost(var cluster) -> "No node of " + cluster + " can reach the witness";
            case ClusterEvent.WitnessReturned(var cluster) -> cluster + " can reach its witness again";
            case ClusterEvent.NodePrevented(var node) ->
                node + " can join a cluster but cannot form one (PreventQuorum)";
            case ClusterEvent.CoreResourceSet(var cluster, var resource, boolean online) ->
                resource + " of " + cluster + (online ? " is online again" : " was taken offline");
            case ClusterEvent.AvailableStorageMoved e -> e.to() + " now owns Available Storage of " + e.cluster();
            case ClusterEvent.CoreGroupMoved(var cluster, var to) ->
                to + " now owns the core cluster group of " + cluster;
            case ClusterEvent.CsvCoordinatorMoved(var volume, var from, var to) ->
                to + " is now the coordinator node for " + volume;
            case ClusterEvent.RoleFailedOver(var vm, var from, var to, var nodes) -> vm + " failed over to " + to;
            case ClusterEvent.RoleMoved(var vm, var from, var to, boolean drain) -> vm + " is now owned by " + to;
            case ClusterEvent.RolePlacementFailed(var vm, var nodes) -> "No node can host " + vm;
            case ClusterEvent.RolePrioritySet(var vm, int priority) ->
                "The priority of " + vm + " was set to " + Amounts.count(priority);
        };
    }

    private static String vm(VmEvent event) {
        return switch (event) {
            case VmEvent.VmStarted(var vm, var host) -> vm + " started on " + host;
            case VmEvent.VmHeartbeatOk(var vm, var host) -> vm + " is online on " + host;
            case VmEvent.VmShutdownBegan(var vm, var host) -> vm + " is shutting down";
            case VmEvent.VmStopped(var vm, var host) -> vm + " shut down";
            case VmEvent.VmTurnedOff(var vm, var host, String reason) -> vm + turnedOff(reason);
            case VmEvent.VmPausedCritical(var vm, var host, String reason) ->
                vm + " is Paused-Critical on " + host
                        + (reason.equals("DiskFull") ? ": its volume is full" : ": its storage is unavailable");
            case VmEvent.VmPaused(var vm, var host) -> vm + " is paused on " + host;
            case VmEvent.VmResumed(var vm, var host, boolean _) -> vm + " resumed on " + host;
            case VmEvent.VmCriticalErrorSet(var vm, var action, int minutes) ->
                "AutomaticCriticalErrorAction of " + vm + " was set to " + action + " with a timeout of " + minutes
                        + " min";
            case VmEvent.VmSaveBegan(var vm, var host) -> vm + " is being saved";
            case VmEvent.VmSaved(var vm, var host) -> vm + " is saved";
            case VmEvent.VmRestored(var vm, var host) -> vm + " resumed from its saved state on " + host;
            case VmEvent.VmLoadChanged(var vm, long set, double rate) ->
                vm + " now changes memory at " + Units.byteRate(rate) + " in a working set of " + Units.size(set);
        };
    }

    private static String hardware(HardwareEvent event, DisplayNames names) {
        return switch (event) {
            case HardwareEvent.VmProcessorSet(var vm, boolean enabled, var mode) ->
                vm
                        + (enabled
                                ? " now uses processor compatibility mode " + mode
                                : " no longer uses processor compatibility mode");
            case HardwareEvent.VmVersionUpdated(var vm, String version) ->
                vm + " was upgraded to configuration version " + version;
            case HardwareEvent.VmDvdSet(var vm, String path, boolean removed) ->
                removed
                        ? vm + " no longer has a DVD drive"
                        : vm
                                + (path.isEmpty()
                                        ? " has no image in its DVD drive"
                                        : " has " + path + " in its DVD drive");
            case HardwareEvent.VmSavedStateDropped(var vm) -> vm + " is off; its saved state was deleted";
            case HardwareEvent.VirtualSwitchMade(var host, String name) -> host + " has a new virtual switch, " + name;
            case HardwareEvent.RemoteDesktopPortSet(var host, boolean open) ->
                host + (open ? " allows" : " blocks") + " Remote Desktop in its firewall";
            case HardwareEvent.MigrationPortSet(var host, boolean open) ->
                host
                        + (open
                                ? " allows live migration through its firewall"
                                : " blocks the live migration port in its firewall");
            case HardwareEvent.WindowsFeatureInstalled(var host, var feature) ->
                host + " installed " + feature.display();
            case HardwareEvent.SmbLimitSet(var host, long limit) ->
                host
                        + (limit == 0
                                ? " has no SMB bandwidth limit for live migration"
                                : " limits live migration to " + Units.byteRate(limit) + " over SMB");
            case HardwareEvent.VmMemorySet(var vm, boolean dynamic, long startup, long least, long most) ->
                vm + " now has " + Units.size(startup) + " of memory"
                        + (dynamic
                                ? " at startup, with Dynamic Memory from " + Units.size(least) + " to "
                                        + Units.size(most)
                                : "");
            case HardwareEvent.VmCheckpointCreated(var vm, String name, long memory) ->
                vm + " has a new checkpoint, " + name;
            case HardwareEvent.VmCheckpointGrew(var vm, String name, long bytes, var _) ->
                vm + " has written " + Units.size(bytes) + " since its checkpoint " + name;
            case HardwareEvent.VmCheckpointApplied(var vm, String name) -> vm + " was reverted to checkpoint " + name;
            case HardwareEvent.VmCheckpointRemoved(var vm, String name, long bytes, long _) ->
                "The checkpoint " + name + " of " + vm + " was deleted; merging " + Units.size(bytes);
            case HardwareEvent.VmCheckpointMerged(var vm, String name) ->
                "The checkpoint " + name + " of " + vm + " was merged, and its disk space was freed";
            case HardwareEvent.FaultDomainMade(var cluster, String name, var type, String parent) ->
                cluster + " has a new fault domain, " + name + ", of type " + type;
            case HardwareEvent.FaultDomainSet(var cluster, String name, String parent) ->
                name + (parent.isEmpty() ? " has no parent fault domain" : " is now in fault domain " + parent);
            case HardwareEvent.FaultDomainDescribed(var cluster, String name, var _, String location) ->
                cluster + " updated the details of fault domain " + name + (location.isEmpty() ? "" : ": " + location);
            case HardwareEvent.FaultDomainRenamed(var cluster, String name, String newName) ->
                cluster + " renamed fault domain " + name + " to " + newName;
            case HardwareEvent.FaultDomainRemoved(var cluster, String name) ->
                cluster + " removed fault domain " + name;
            case HardwareEvent.VmMade(var vm, var host, var volume, long memory, long disk, var net, var _) ->
                vm + " was created on " + host + ", with its disk on " + volume;
            case HardwareEvent.VmMetered(var vm, boolean on) ->
                "Resource metering for " + vm + " is " + (on ? "enabled" : "disabled");
            case HardwareEvent.VmConnected(var vm, String net) ->
                vm
                        + (net.isEmpty()
                                ? " is not connected to a virtual switch"
                                : " is connected to virtual switch " + net);
            case HardwareEvent.VmRemoved(var vm, var host) -> vm.title() + " was removed from " + host;
            case HardwareEvent.VmProcessorCountSet e ->
                "The number of virtual processors of " + e.vm() + " was set to " + e.processorCount();
            case HardwareEvent.VmAutomaticActionsSet(var vm, var start, var stop) ->
                vm + " now has the automatic start action " + start + " and the automatic stop action " + stop;
            case HardwareEvent.VhdDeleted e -> e.path() + " was deleted from " + e.volume();
            case HardwareEvent.VmCheckpointTypeSet e ->
                "The checkpoint type of " + e.vm() + " was set to " + e.checkpointType();
            case HardwareEvent.VmCheckpointMergeInterrupted e ->
                "The checkpoint merge of " + e.vm() + " stopped because its host or storage is unavailable";
            case HardwareEvent.VmCheckpointMergeResumed e -> "The checkpoint merge of " + e.vm() + " resumed";
            case HardwareEvent.VmFolderCreated e ->
                "The configuration of " + e.vm() + " is stored in " + e.path() + " on " + e.volume();
            case HardwareEvent.VmFileMovePlanned e ->
                "After the move, the configuration of " + e.vm() + " will be in "
                        + e.fileLayout().folders().configuration();
            case HardwareEvent.SystemVolumeAdded e ->
                "Drive C: of " + e.host() + " is shown as the volume " + e.volume();
            case HardwareEvent.VmHostOptionsSet e -> "The Hyper-V settings of " + e.host() + " were changed";
            case HardwareEvent.MigrationPrioritySet e ->
                "The live migration priority of " + e.network() + " on " + e.host() + " was set to "
                        + e.migrationPriority();
            case HardwareEvent.VmOptionSet e -> "The setting " + e.vmOption() + " of " + e.vm() + " was changed";
            case HardwareEvent.VmNotesSet e -> "The notes of " + e.vm() + " were changed";
            case HardwareEvent.VhdCreated e ->
                e.path() + " (" + Units.size(e.bytes()) + ") was created on " + e.volume();
            case HardwareEvent.VhdPlaced e -> "The disk of " + e.vm() + " is " + e.path() + " on " + e.volume();
            case HardwareEvent.VhdAttached e -> e.path() + " on " + e.volume() + " was attached to " + e.vm();
            case HardwareEvent.VhdDetached e -> e.path() + " on " + e.volume() + " was detached from " + e.vm();
            case HardwareEvent.VhdResized e ->
                e.path() + " on " + e.volume() + " was resized to " + Units.size(e.bytes());
            case HardwareEvent.VhdMounted e -> e.path() + " was mounted on " + e.host();
            case HardwareEvent.VhdDismounted e -> e.path() + " was dismounted from " + e.host();
            case HardwareEvent.VmDiskResized(var vm, long bytes) ->
                "The disk of " + vm + " was resized to " + Units.size(bytes);
            case HardwareEvent.VmChangeRateSet(var vm, double rate) ->
                vm + " now writes " + Units.byteRate(rate) + " of changes to its disks";
            case HardwareEvent.FailoverAddressSet(var vm, String address, var mask) ->
                address.isEmpty()
                        ? vm + " keeps its IP address after a failover"
                        : vm + " will use IP address " + address + " after a failover";
            case HardwareEvent.VmMemoryAssigned(var vm, long bytes) ->
                vm + " now has " + Units.size(bytes) + " of memory assigned";
            case HardwareEvent.ClusterMigrationSet(var cluster, var which, var networks) ->
                cluster + " now has " + which + " "
                        + (networks.isEmpty() ? "none" : MigrationWords.list(networks, names));
            case HardwareEvent.VmHostSet e -> HostMigrationWords.of(e.host(), e.migration());
        };
    }

    private static String turnedOff(String reason) {
        return switch (reason) {
            case "StorageLost" -> " crashed: its storage is unavailable";
            case "CriticalErrorTimeout" -> " was turned off: its storage was unavailable for too long";
            default -> " was turned off";
        };
    }
}
