package io.faultline.lab.view;

import io.faultline.connectivity.VmLink;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmHardware;
import io.faultline.fabric.vm.VmPort;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Scene;
import io.faultline.lab.Variant;
import io.faultline.pool.ThinGrowth;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The fabric as the expressions of a lab see it: text, whole numbers, decimals, true or false, lists and maps
/// by name. Public API of every lab: it may grow, and nothing in it may change its name or meaning. Words are
/// Microsoft's, as the enums of the fabric print them; amounts of memory are bytes.
///
/// @param cluster  the first one; a fabric without any has one that is not up
/// @param clusters all, by name
/// @param nodes    hosts that belong to a cluster, as the cluster believes them to be
/// @param hosts    all hosts, as they are
/// @param updating that of the first cluster
/// @param pool     that of the first cluster
/// @param virtualDisks on pools, by the names of their volumes
/// @param replications of VMs that are replicated, by the names that their hosts show
/// @param recoveryPlans by name
/// @param siteLines    between sites, as `siteLines['Lyon']['Turin']`
/// @param now      seconds of virtual time
public record LabView(
        ClusterView cluster,
        Map<String, ClusterView> clusters,
        Map<String, NodeView> nodes,
        Map<String, HostView> hosts,
        Map<String, VmView> vms,
        Map<String, CsvView> csvs,
        UpdatingView updating,
        PoolView pool,
        Map<String, PoolView.DiskView> virtualDisks,
        Map<String, ReplicationView> replications,
        Map<String, RecoveryPlanView> recoveryPlans,
        Map<String, Map<String, SiteLineView>> siteLines,
        double now) {

    /// @param coreGroupOwner empty when nobody owns the core group
    /// @param preferredSite  empty when none is set
    /// @param settings       the common properties by name, as `settings['SameSubnetThreshold']`
    /// @param updating       its last updating run
    /// @param pool           of the local drives of its nodes
    /// @param migrationOrder the networks of MigrationNetworkOrder; empty if it is not set
    public record ClusterView(
            String name,
            boolean up,
            String windows,
            VotesView votes,
            String coreGroupOwner,
            List<String> members,
            Map<String, Long> settings,
            WitnessView witness,
            boolean forced,
            String preferredSite,
            UpdatingView updating,
            PoolView pool,
            List<String> migrationOrder,
            ClusterConfigView config) {

        /// CEL looks for fields by the rules of beans and takes `settings()` for the setter of `tings`; a
        /// getter it understands.
        public Map<String, Long> getSettings() {
            return settings;
        }
    }

    /// @param total  votes that there are
    /// @param needed how many are enough
    /// @param held   votes of the members
    public record VotesView(long total, long needed, long held) {}

    /// @param kind   `None`, `Disk`, `FileShare`, `Cloud`
    /// @param online whether the nodes can reach it
    /// @param vote   WitnessDynamicWeight
    public record WitnessView(String kind, String name, boolean online, long vote) {}

    /// @param state `Up`, `Paused`, `Isolated`, `Quarantined`, `Joining`, `Down`
    /// @param site  where its host stands
    /// @param drain `NotInitiated`, `InProgress`, `Completed`, `Failed`
    /// @param vote  DynamicWeight
    /// @param roles how many it owns
    public record NodeView(
            String name,
            String cluster,
            String state,
            boolean paused,
            String drain,
            long weight,
            long vote,
            long roles,
            String site) {}

    /// @param power   `Running`, `Starting`, `ShuttingDown`, `Hung`, `Crashed`, `Off`, `NoPower`
    /// @param windows its release of Windows Server; `cluster.windows` is the functional level
    /// @param updates how often it has been patched
    /// @param vms     how many it owns, running or not
    /// @param cpu     generation of its processor, `Ice Lake`
    /// @param features what the processor offers, by name
    /// @param authentication how it signs on for moves, `CredSSP` or `Kerberos`
    /// @param delegatesTo    msDS-AllowedToDelegateTo of its account, as `cifs/HV02`
    /// @param anyProtocol    TrustedToAuthForDelegation
    /// @param signedIn       the administrator's credentials are there for it to use
    /// @param networks       those on which its adapter works
    /// @param disks          shared disks that it sees
    /// @param migrationPerformance `TCPIP`, `Compression` or `SMB`
    /// @param scheduledTasks the registered tasks by name; the simulator has one list for all hosts
    public record HostView(
            String name,
            String power,
            boolean running,
            String windows,
            long updates,
            long vms,
            long memory,
            long memoryFree,
            String cpu,
            List<String> features,
            String authentication,
            List<String> delegatesTo,
            boolean anyProtocol,
            boolean signedIn,
            List<String> networks,
            List<String> disks,
            ReplicaServerView replicaServer,
            boolean migrationEnabled,
            String migrationPerformance,
            List<String> scheduledTasks,
            List<String> adaptersUp,
            Map<String, List<String>> uplinks,
            List<String> windowsFeatures,
            HostHealthView health,
            long maximumMigrations,
            long maximumStorageMigrations) {}

    /// @param state     `Off`, `Running`, `Paused`, `PausedCritical`, `Saved`
    /// @param role      what its cluster believes: `Online`, `Pending`, `Unmonitored`, `Offline`, `Failed`
    /// @param heartbeat its guest is up and answers
    /// @param migration phase of the migration under way, `Queued`, `Copying`, `Blackout`…; empty without one
    /// @param starts    how often it has been started
    /// @param volume    where its disks are
    /// @param movingTo  volume to which they move; empty while they do not
    /// @param features  what its guest sees of the processor; none while it is off
    /// @param compatibility `Off`, `MinimumFeatureSet`, `CommonClusterFeatureSet`
    public record VmView(
            String name,
            String owner,
            String state,
            boolean running,
            String role,
            boolean heartbeat,
            boolean clustered,
            long priority,
            long memory,
            String migration,
            long starts,
            String volume,
            String movingTo,
            List<String> features,
            String compatibility,
            boolean networkConnected,
            boolean protectedNetwork,
            boolean online,
            VmConfigView config) {}

    /// A volume of a cluster.
    ///
    /// @param coordinator empty while nobody owns it
    /// @param online      somebody owns it and its storage is there
    /// @param csv         false for a disk with one owner
    /// @param fileSystem  `NTFS`, `ReFS`
    /// @param access      by node: `Direct`, `FileSystemRedirected`, `BlockRedirected`, `Paused`, `Unavailable`
    public record CsvView(
            String name,
            String coordinator,
            boolean online,
            boolean full,
            boolean csv,
            String fileSystem,
            Map<String, String> access) {}

    /// Returns whether the guest has booted, its host runs, and its network has not failed.
    public static boolean isOnline(FabricState state, Vm vm) {
        return vm.isRunning()
                && vm.heartbeatOk()
                && !VmPort.isCutOff(vm)
                && state.host(vm.owner()).isRunning();
    }

    /// Returns whether users reach a VM: it is online, and was not disconnected or put on an isolated switch.
    public static boolean servesUsers(FabricState state, Vm vm) {
        VmHardware hardware = vm.spec().hardware();
        return isOnline(state, vm)
                && ((hardware.virtualSwitch().isEmpty() && !hardware.disconnected())
                        || VmLink.of(state, vm) == VmLink.CONNECTED);
    }

    public static LabView of(FabricState counted, SimTime now) {
        FabricState state = ThinGrowth.at(counted, now);
        Map<String, ClusterView> clusters = LabViewFactory.clustersOf(state);
        ClusterView first = LabViewFactory.firstCluster(state, clusters);
        return new LabView(
                first,
                clusters,
                LabViewFactory.nodesOf(state),
                LabViewFactory.hostsOf(state),
                LabViewFactory.vmsOf(state),
                LabViewFactory.csvsOf(state),
                first.updating(),
                first.pool(),
                PoolView.disks(state),
                ReplicationView.all(state, now),
                RecoveryPlanView.all(state),
                SiteLineView.all(state),
                now.seconds());
    }

    /// Returns the [#values] of the fabric and the values of the variant. Each part of the view is calculated when an
    /// expression first reads it, so the scene is not thread-safe.
    public static Scene scene(FabricState state, SimTime now, Variant variant) {
        return Scene.of(new LabViewValues(state, now)).with(variant.values());
    }

    /// The values by the names that expressions use.
    public Map<String, Object> values() {
        Map<String, Object> values = new TreeMap<>();
        values.put("cluster", cluster);
        values.put("clusters", clusters);
        values.put("nodes", nodes);
        values.put("hosts", hosts);
        values.put("vms", vms);
        values.put("csvs", csvs);
        values.put("updating", updating);
        values.put("pool", pool);
        values.put("virtualDisks", virtualDisks);
        values.put("replications", replications);
        values.put("recoveryPlans", recoveryPlans);
        values.put("siteLines", siteLines);
        values.put("now", now);
        return values;
    }
}
