package io.faultline.lab.view;

import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.pool.ThinGrowth;
import io.faultline.rehearsal.Entry;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The same map as [LabView#values], except that each value is calculated when it is first read. Most expressions
/// read one or two of them. Not thread-safe.
final class LabViewValues extends AbstractMap<String, Object> {
    private static final List<String> NAMES = List.of(
            "cluster",
            "clusters",
            "nodes",
            "hosts",
            "vms",
            "csvs",
            "updating",
            "pool",
            "virtualDisks",
            "replications",
            "recoveryPlans",
            "siteLines",
            "now");

    private static final List<String> DEPEND_ON_TIME = List.of("replications", "now");

    private final FabricState state;
    private final SimTime now;
    private final Map<String, Object> calculated = new TreeMap<>();
    private @Nullable Map<String, LabView.ClusterView> clusters;

    LabViewValues(FabricState state, SimTime now) {
        this.state = ThinGrowth.at(state, now);
        this.now = now;
    }

    /// Takes over what another view of the same state has calculated, unless it depends on the time.
    @SuppressWarnings("ReferenceEquality") // comparing two states by value costs more than a new view
    void reuse(LabViewValues other) {
        if (other.state == state) {
            calculated.putAll(other.calculated);
            DEPEND_ON_TIME.forEach(calculated::remove);
            clusters = other.clusters;
        }
    }

    @Override
    public @Nullable Object get(Object key) {
        return key instanceof String name ? calculated.computeIfAbsent(name, this::calculate) : null;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        NAMES.forEach(name -> calculated.computeIfAbsent(name, this::calculate));
        return Collections.unmodifiableMap(calculated).entrySet();
    }

    private @Nullable Object calculate(String name) {
        return switch (name) {
            case "cluster" -> LabViewFactory.firstCluster(state, clusters());
            case "clusters" -> clusters();
            case "nodes" -> LabViewFactory.nodesOf(state);
            case "hosts" -> LabViewFactory.hostsOf(state);
            case "vms" -> LabViewFactory.vmsOf(state);
            case "csvs" -> LabViewFactory.csvsOf(state);
            case "updating" -> LabViewFactory.firstCluster(state, clusters()).updating();
            case "pool" -> LabViewFactory.firstCluster(state, clusters()).pool();
            case "virtualDisks" -> PoolView.disks(state);
            case "replications" -> ReplicationView.all(state, now);
            case "recoveryPlans" -> RecoveryPlanView.all(state);
            case "siteLines" -> SiteLineView.all(state);
            case "now" -> now.seconds();
            default -> null;
        };
    }

    private Map<String, LabView.ClusterView> clusters() {
        if (clusters == null) {
            clusters = LabViewFactory.clustersOf(state);
        }
        return clusters;
    }
}
