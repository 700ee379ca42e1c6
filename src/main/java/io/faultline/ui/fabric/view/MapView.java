package io.faultline.ui.fabric.view;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// All that `<fabric-map>` draws. Things are keyed by name and carry their `order`, so that a change to one of them is
/// a small diff. The twin is `frontend/fabric-map/view.ts`.
///
/// @param title      the cluster's name; none without a cluster
/// @param note       "4 hosts, 10 VMs, Windows Server 2025"
/// @param state      the cluster's own state
/// @param empty      shown in place of the map while there are no hosts
/// @param vms        empty when there are too many: then each host counts its own
/// @param brokers    the Hyper-V Replica Broker roles, drawn like VMs on their owner nodes; none without any
/// @param migrations by VM
/// @param parts      of a cut network; none while it is whole
/// @param drives     by host; none if no host has local drives
/// @param pooled     the volumes that are in storage pools, by name
/// @param replicas   by their two sides; none if nothing is replicated
public record MapView(
        ClockView clock,
        @Nullable String title,
        @Nullable String note,
        @Nullable StateView state,
        @Nullable EmptyView empty,
        SortedMap<String, NetworkView> networks,
        SortedMap<String, HostView> hosts,
        SortedMap<String, VmView> vms,
        @Nullable SortedMap<String, VmView> brokers,
        SortedMap<String, VolumeView> volumes,
        SortedMap<String, MigrationView> migrations,
        @Nullable WitnessView witness,
        @Nullable SortedMap<String, PartView> parts,
        @Nullable SortedMap<String, HostDrivesView> drives,
        @Nullable SortedMap<String, PoolVolumeView> pooled,
        @Nullable SortedMap<String, ReplicaArrowView> replicas) {

    /// The same, later: only what flows has changed.
    public MapView at(
            long micros,
            SortedMap<String, VolumeView> volumes,
            SortedMap<String, MigrationView> migrations,
            @Nullable SortedMap<String, HostDrivesView> drives,
            @Nullable SortedMap<String, ReplicaArrowView> replicas) {
        return new MapView(
                clock.at(micros),
                title,
                note,
                state,
                empty,
                networks,
                hosts,
                vms,
                brokers,
                volumes,
                migrations,
                witness,
                parts,
                drives,
                pooled,
                replicas);
    }
}
