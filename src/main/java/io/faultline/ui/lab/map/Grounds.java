package io.faultline.ui.lab.map;

import io.faultline.connectivity.Link;
import io.faultline.fabric.HostId;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.network.Site;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.state.FabricState;
import io.faultline.quorum.Formation;
import io.faultline.quorum.QuorumArithmetic;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.PartView;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.words.Sites;
import io.faultline.workbench.model.BenchView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The places of a fabric as grounds of their own, with what runs there and the line to the others: each site where
/// hosts stand in several, else each cluster.
final class Grounds {
    private static final String ALONE = "Standalone";

    private final FabricState state;
    private final List<SiteId> sites;

    /// Frames the sites in the order of the blueprint; those without hosts only if `withEmptySites` is set.
    Grounds(FabricState state, boolean withEmptySites) {
        this.state = state;
        this.sites = withEmptySites ? state.sites().stream().map(Site::id).toList() : Sites.of(state);
    }

    /// Several clusters, or several sites.
    boolean areSeveral() {
        return state.clusters().size() > 1 || sites.size() > 1;
    }

    /// On which ground each host stands, by name.
    SortedMap<String, String> names() {
        SortedMap<String, String> names = new TreeMap<>();
        state.hosts().forEach(host -> names.put(host.id().name(), name(host)));
        return names;
    }

    private String name(Host host) {
        return sites.size() > 1
                ? host.site().name()
                : host.node() == null ? ALONE : host.node().cluster().name();
    }

    SortedMap<String, PartView> of(BenchView view) {
        boolean bySite = sites.size() > 1;
        List<String> names = bySite
                ? sites.stream().map(SiteId::name).toList()
                : state.hosts().stream().map(this::name).distinct().toList();
        SortedMap<String, PartView> views = new TreeMap<>();
        for (int order = 0; order < names.size(); order++) {
            String name = names.get(order);
            List<Host> hosts = state.hosts().stream()
                    .filter(host -> name(host).equals(name))
                    .toList();
            boolean joined = order + 1 == names.size()
                    || !bySite
                    || state.places()
                            .between(sites.get(order), sites.get(order + 1))
                            .map(SiteLine::up)
                            .orElse(true);
            String links = bySite ? lines(view, sites.get(order)) : "";
            views.put(name, new PartView(order, stands(state, hosts), votes(state, hosts), links, null, joined));
        }
        return views;
    }

    private static List<HostId> nodesAmong(Cluster cluster, List<Host> hosts) {
        return hosts.stream().map(Host::id).filter(cluster.nodes()::contains).toList();
    }

    /// Returns whether the cluster also has nodes elsewhere, so that its quorum is not that of this site.
    private static boolean isStretched(Cluster cluster, List<Host> hosts) {
        return nodesAmong(cluster, hosts).size() < cluster.nodes().size();
    }

    private static List<Cluster> clusters(FabricState state, List<Host> hosts) {
        return state.clusters().stream()
                .filter(cluster ->
                        hosts.stream().anyMatch(host -> cluster.nodes().contains(host.id())))
                .toList();
    }

    private static StateView stands(FabricState state, List<Host> hosts) {
        if (hosts.isEmpty()) {
            return StateView.of(Mark.OFF, "No hosts");
        }
        List<Cluster> clusters = clusters(state, hosts);
        if (clusters.stream().anyMatch(cluster -> !cluster.up())) {
            return StateView.of(Mark.DOWN, "No quorum");
        }
        return hosts.stream().noneMatch(Host::isRunning)
                ? StateView.of(Mark.DOWN, "Down")
                : StateView.of(
                        Mark.UP,
                        clusters.stream().allMatch(cluster -> isStretched(cluster, hosts)) ? "Up" : "Has quorum");
    }

    /// "LYON 3 of 3 votes, needs 2"
    private static String votes(FabricState state, List<Host> hosts) {
        List<String> words = new ArrayList<>();
        for (Cluster cluster : clusters(state, hosts)) {
            if (isStretched(cluster, hosts)) {
                int nodes = nodesAmong(cluster, hosts).size();
                words.add(nodes + (nodes == 1 ? " node of " : " nodes of ") + cluster.id());
                continue;
            }
            QuorumArithmetic votes = Formation.availableVotes(state, cluster);
            words.add("%s %d of %d votes, %d required"
                    .formatted(cluster.id(), votes.held(), votes.total(), votes.needed()));
        }
        long alone = hosts.stream()
                .filter(host -> host.node() == null && !state.isAzure(host.id()))
                .count();
        if (alone > 0) {
            words.add(alone == 1 ? "1 standalone host" : alone + " standalone hosts");
        }
        return String.join(", ", words);
    }

    /// "to Turin 100 Mbit/s, 24 taken"
    private static String lines(BenchView view, SiteId here) {
        List<String> words = new ArrayList<>();
        for (SiteLine line : view.state().places().lines()) {
            if (line.one().equals(here) || line.other().equals(here)) {
                words.add(line(view, line, here));
            }
        }
        return String.join(", ", words);
    }

    private static String line(BenchView view, SiteLine line, SiteId here) {
        SiteId there = line.one().equals(here) ? line.other() : line.one();
        if (!line.up()) {
            return "WAN link to " + there + " is down";
        }
        double speed = line.speed();
        double taken = view.flows().stream()
                .mapToDouble(flow -> flow.rateOn(Link.across(line, here)))
                .sum();
        return "to " + there + " " + (speed == SiteLine.UNLIMITED ? "at network adapter speed" : Amounts.speed(speed))
                + (taken > 0 ? ", " + Amounts.speed(taken) + " in use" : "");
    }
}
