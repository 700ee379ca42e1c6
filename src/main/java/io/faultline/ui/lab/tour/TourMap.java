package io.faultline.ui.lab.tour;

import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.ui.fabric.view.HostView;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.NetworkView;
import io.faultline.ui.fabric.view.PartView;
import io.faultline.ui.fabric.view.PoolVolumeView;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.fabric.view.VolumeView;
import io.faultline.ui.lab.map.MapViews;
import io.faultline.ui.lab.map.SimplifiedMap;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.units.Plural;
import io.faultline.workbench.model.BenchView;
import java.time.LocalTime;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The map in the words that the tour has explained so far. What has no quorum is Down or Offline here.
final class TourMap {

    private TourMap() {}

    static MapView of(BenchView view, Set<MapTerm> terms) {
        FabricState state = view.state();
        MapView map = SimplifiedMap.withoutVotes(MapViews.of(Glance.after(null, view), LocalTime.MIDNIGHT));
        boolean cluster = terms.contains(MapTerm.CLUSTER);
        SortedMap<String, HostView> hosts = new TreeMap<>(map.hosts());
        hosts.replaceAll((_, host) -> host(host, cluster));
        // A title above a host outside the cluster would make it look like a node.
        boolean titled = cluster && map.hosts().values().stream().allMatch(HostView::clustered);
        return new MapView(
                map.clock(),
                titled ? map.title() : null,
                Plural.grouped(hosts.size(), "host") + ", "
                        + Plural.grouped(map.vms().size(), "VM"),
                null,
                map.empty(),
                cluster ? map.networks() : withoutHeartbeats(map, state),
                hosts,
                map.vms(),
                null,
                volumes(map, state, terms),
                map.migrations(),
                null,
                sites(map),
                map.drives(),
                pooled(map),
                map.replicas());
    }

    /// What a volume tolerates, and why it is offline, depends on quorum.
    private static @Nullable SortedMap<String, PoolVolumeView> pooled(MapView map) {
        if (map.pooled() == null) {
            return null;
        }
        SortedMap<String, PoolVolumeView> views = new TreeMap<>(map.pooled());
        views.replaceAll((_, volume) ->
                new PoolVolumeView(volume.pool(), volume.resiliency(), withoutCause(volume.status()), null));
        return views;
    }

    private static StateView withoutCause(StateView state) {
        return state.mark() == Mark.DOWN ? StateView.cut(Mark.DOWN, "Offline") : state;
    }

    private static SortedMap<String, NetworkView> withoutHeartbeats(MapView map, FabricState state) {
        SortedMap<String, NetworkView> views = new TreeMap<>(map.networks());
        state.networks()
                .forEach(network -> views.computeIfPresent(
                        network.clusterName(),
                        (_, view) -> new NetworkView(view.order(), network.subnet(), view.kind())));
        return views;
    }

    /// Every host is drawn like a node, because the map labels any other as standalone.
    private static HostView host(HostView host, boolean showsHeartbeats) {
        return new HostView(
                host.order(),
                true,
                host.cluster(),
                host.part(),
                host.site(),
                host.counts(),
                host.belief(),
                host.truth(),
                host.vote(),
                host.cpu(),
                host.processor(),
                host.memory(),
                showsHeartbeats ? host.fuse() : null,
                host.links(),
                host.storage(),
                host.switches());
    }

    /// Until the CSV is explained, there is only one volume, and it goes by the name of its storage.
    private static SortedMap<String, VolumeView> volumes(MapView map, FabricState state, Set<MapTerm> terms) {
        SortedMap<String, VolumeView> views = new TreeMap<>();
        for (Volume volume : state.volumes()) {
            VolumeView view = map.volumes().get(volume.id().name());
            if (view != null && terms.contains(MapTerm.CSV)) {
                views.put(volume.id().name(), volume(view, "Cluster Shared Volume on " + volume.storage()));
            } else if (view != null && map.pooled() != null) {
                views.put(volume.id().name(), volume(view, ""));
            } else if (view != null) {
                views.put(terms.contains(MapTerm.SAN) ? volume.storage() : "Storage", volume(view, ""));
            }
        }
        return views;
    }

    private static VolumeView volume(VolumeView volume, String note) {
        return new VolumeView(
                volume.order(),
                withoutCause(volume.belief()),
                volume.truth(),
                note,
                volume.usedText(),
                null,
                null,
                volume.cluster(),
                volume.paths(),
                volume.capacity(),
                volume.disks());
    }

    private static @Nullable SortedMap<String, PartView> sites(MapView map) {
        if (map.parts() == null) {
            return null;
        }
        SortedMap<String, PartView> sites = new TreeMap<>(map.parts());
        sites.replaceAll((_, site) -> site.state().mark() == Mark.DOWN
                ? new PartView(site.order(), StateView.of(Mark.DOWN, "Down"), "", site.say(), null, site.joined())
                : site);
        return sites;
    }
}
