package io.faultline.ui.lab.map;

import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.ui.fabric.view.HostView;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.PartView;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.fabric.view.VolumeView;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The map for beginners: without votes, CSV coordinators and I/O modes, unless they explain a fault.
public final class SimplifiedMap {

    private SimplifiedMap() {}

    static MapView of(MapView map, FabricState state) {
        SortedMap<String, VolumeView> volumes = new TreeMap<>(map.volumes());
        for (Volume volume : state.volumes()) {
            if (volume.cluster() != null && volume.isCsv()) {
                Cluster cluster = state.cluster(volume.cluster());
                volumes.computeIfPresent(volume.id().name(), (_, view) -> csv(view, state, volume, cluster));
            }
        }
        MapView simplified = map.at(map.clock().at(), volumes, map.migrations(), map.drives(), map.replicas());
        return hasQuorumFault(state) ? simplified : withoutVotes(simplified);
    }

    /// Returns whether a node redirects its I/O, so that the I/O modes must be shown.
    static boolean hasRedirectedIo(MapView map) {
        return map.volumes().values().stream().anyMatch(SimplifiedMap::isRedirected);
    }

    /// Removes the votes of the hosts and sites, whatever the state of the cluster.
    public static MapView withoutVotes(MapView map) {
        SortedMap<String, PartView> parts = map.parts();
        return new MapView(
                map.clock(),
                map.title(),
                map.note(),
                map.state(),
                map.empty(),
                map.networks(),
                each(map.hosts(), SimplifiedMap::host),
                map.vms(),
                map.brokers(),
                map.volumes(),
                map.migrations(),
                map.witness(),
                parts == null ? null : each(parts, SimplifiedMap::site),
                map.drives(),
                map.pooled(),
                map.replicas());
    }

    private static boolean hasQuorumFault(FabricState state) {
        return state.clusters().stream().anyMatch(cluster -> !cluster.up())
                || !Parts.names(state).isEmpty();
    }

    private static boolean isRedirected(VolumeView volume) {
        return volume.paths().containsValue(VolumeView.Path.REDIRECTED)
                || volume.paths().containsValue(VolumeView.Path.REFS);
    }

    private static HostView host(HostView host) {
        return new HostView(
                host.order(),
                host.clustered(),
                host.cluster(),
                host.part(),
                host.site(),
                host.counts(),
                host.belief(),
                host.truth(),
                null,
                host.cpu(),
                host.processor(),
                host.memory(),
                host.fuse(),
                host.links(),
                host.storage(),
                host.switches());
    }

    private static VolumeView csv(VolumeView view, FabricState state, Volume volume, Cluster cluster) {
        return new VolumeView(
                view.order(),
                view.belief(),
                view.truth(),
                view.note(),
                view.usedText(),
                VolumeViews.notice(state, volume, VolumeViews.vmsOn(state, volume), cluster),
                isRedirected(view) ? view.coordinator() : null,
                view.cluster(),
                view.paths(),
                view.capacity(),
                view.disks());
    }

    private static PartView site(PartView site) {
        StateView state = site.state().mark() == Mark.UP ? StateView.of(Mark.UP, "Up") : site.state();
        return new PartView(site.order(), state, "", site.say(), site.until(), site.joined());
    }

    private static <V> SortedMap<String, V> each(SortedMap<String, V> views, UnaryOperator<V> change) {
        SortedMap<String, V> changed = new TreeMap<>(views);
        changed.replaceAll((_, view) -> change.apply(view));
        return changed;
    }
}
