package io.faultline.fabric.network;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.NetworkId;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster network.
///
/// @param subnet           "10.0.1.0/24", for people
/// @param initialClusterUse carries heartbeats and cluster traffic until its role is changed
/// @param usedForMigration carries live migrations
/// @param up               its switch works
/// @param line             how well it carries
/// @param role             the Role that an administrator has set: 0, 1 or 3; null until then
/// @param clusterName      its name in the cluster; network adapters keep the name of `id`
/// @param byCluster the role and name in each cluster that has changed them; see [#in]
public record Network(
        NetworkId id,
        String subnet,
        boolean initialClusterUse,
        boolean usedForMigration,
        boolean up,
        Line line,
        @Nullable Integer role,
        String clusterName,
        List<ClusterUse> byCluster) {
    public static final int ROLE_NONE = 0;
    public static final int ROLE_CLUSTER = 1;
    public static final int ROLE_CLUSTER_AND_CLIENT = 3;

    /// What one cluster has set.
    public record ClusterUse(ClusterId cluster, @Nullable Integer role, String name) {}

    public Network(
            NetworkId id,
            String subnet,
            boolean initialClusterUse,
            boolean usedForMigration,
            boolean up,
            Line line,
            @Nullable Integer role,
            String clusterName) {
        this(id, subnet, initialClusterUse, usedForMigration, up, line, role, clusterName, List.of());
    }

    /// Returns the network with the role and name that it has in a cluster.
    public Network in(ClusterId cluster) {
        if (byCluster.isEmpty()) {
            return this;
        }
        ClusterUse use = byCluster.stream()
                .filter(one -> one.cluster().equals(cluster))
                .findFirst()
                .orElse(new ClusterUse(cluster, null, id.name()));
        return new Network(
                id, subnet, initialClusterUse, usedForMigration, up, line, use.role(), use.name(), byCluster);
    }

    /// Stores the role and name of `changed` for one cluster.
    public Network withUse(ClusterId cluster, Network changed) {
        List<ClusterUse> next = Stream.concat(
                        byCluster.stream().filter(use -> !use.cluster().equals(cluster)),
                        Stream.of(new ClusterUse(cluster, changed.role, changed.clusterName)))
                .toList();
        return new Network(id, subnet, initialClusterUse, usedForMigration, up, line, role, clusterName, next);
    }

    /// As it should be.
    public Network(NetworkId id, String subnet, boolean usedByCluster, boolean usedForMigration) {
        this(id, subnet, usedByCluster, usedForMigration, true, Line.CLEAR, null, id.name());
    }

    /// Returns whether it carries heartbeats and cluster traffic.
    public boolean usedByCluster() {
        return role == null ? initialClusterUse : role != ROLE_NONE;
    }

    /// Returns whether an administrator has set its role to None, which also keeps live migrations off it.
    public boolean isDisabledForCluster() {
        return role != null && role == ROLE_NONE;
    }

    /// Returns whether it carries live migrations but no heartbeats, which a blueprint can say and Windows cannot.
    public boolean isMigrationOnly() {
        return role == null && !initialClusterUse && usedForMigration;
    }

    /// Returns whether a name is its name in the cluster or the name of its adapters, ignoring case.
    public boolean isCalled(String name) {
        return clusterName.equalsIgnoreCase(name) || id.name().equalsIgnoreCase(name);
    }

    public Network withRole(int next) {
        return new Network(id, subnet, initialClusterUse, usedForMigration, up, line, next, clusterName, byCluster);
    }

    public Network withClusterName(String next) {
        return new Network(id, subnet, initialClusterUse, usedForMigration, up, line, role, next, byCluster);
    }

    public Network withUp(boolean isUp) {
        return new Network(id, subnet, initialClusterUse, usedForMigration, isUp, line, role, clusterName, byCluster);
    }

    public Network withLine(Line next) {
        return new Network(id, subnet, initialClusterUse, usedForMigration, up, next, role, clusterName, byCluster);
    }

    /// Whether this is its subnet, "10.0.1.0/24", or an address in it, "10.0.1.17".
    public boolean holds(String text) {
        if (text.equals(subnet)) {
            return true;
        }
        int slash = subnet.indexOf('/');
        OptionalLong mine = address(subnet.substring(0, Math.max(0, slash)));
        OptionalLong other = address(text);
        if (mine.isEmpty() || other.isEmpty()) {
            return false;
        }
        int rest = 32 - Integer.parseInt(subnet.substring(slash + 1));
        return mine.getAsLong() >> rest == other.getAsLong() >> rest;
    }

    /// The address at a place of its subnet, `10.0.1.12` at 12; after the last one it begins anew. Empty when it has no
    /// subnet.
    public String address(int place) {
        int slash = subnet.indexOf('/');
        OptionalLong first = address(subnet.substring(0, Math.max(0, slash)));
        if (first.isEmpty()) {
            return "";
        }
        long usable = Math.max(1, (1L << 32 - Integer.parseInt(subnet.substring(slash + 1))) - 2);
        long at = first.getAsLong() + 1 + (place - 1) % usable;
        return (at >> 24) + "." + (at >> 16 & 255) + "." + (at >> 8 & 255) + "." + (at & 255);
    }

    private static OptionalLong address(String text) {
        if (!text.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
            return OptionalLong.empty();
        }
        long value = 0;
        for (String part : text.split("\\.", -1)) {
            value = value << 8 | Integer.parseInt(part);
        }
        return OptionalLong.of(value);
    }
}
