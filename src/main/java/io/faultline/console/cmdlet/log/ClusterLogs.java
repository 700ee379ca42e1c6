package io.faultline.console.cmdlet.log;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.log.LogReader.Line;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.eventlog.Level;
import io.faultline.eventlog.Log;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Node;
import io.faultline.kernel.SimTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// `Get-ClusterLog`: one file a node, with the membership and what the cluster service wrote. The browser downloads it,
/// since the hosts have no files.
public final class ClusterLogs {
    private ClusterLogs() {}

    public static List<Cmdlet> all() {
        return List.of(Cmdlet.of(
                "Get-ClusterLog",
                Module.FAILOVER_CLUSTERS,
                "Creates a cluster log file for each node. Your browser downloads the files, unless you pipe them to Select-String.",
                "Get-ClusterLog -TimeSpan 15",
                (Body.Query) ClusterLogs::files,
                Parameter.of("Node", Names.NODE, "Specifies the nodes. The default is all nodes.")
                        .at(0)
                        .list()
                        .piped(Kind.NODE),
                Parameter.whole(
                        "TimeSpan",
                        1,
                        Integer.MAX_VALUE,
                        "Specifies the number of most recent minutes to include in the log."),
                Parameter.of(
                        "Destination",
                        Names.OTHER,
                        "Specifies the destination folder. Your browser downloads the files. This parameter has no effect in this simulator."),
                Parameter.flag("UseLocalTime", "Uses local time for time stamps. This simulator always does so."),
                Parameter.flag("SkipClusterState", "Omits the list of nodes from the log."),
                Clusters.parameter()));
    }

    private static Listing files(Call call) {
        Cluster cluster = Clusters.cluster(call);
        List<HostId> nodes = call.texts("Node").isEmpty()
                ? cluster.nodes()
                : call.texts("Node").stream()
                        .map(name -> Lookup.node(call, name))
                        .toList();
        LogReader reader = new LogReader(call, nodes);
        List<Line> lines = reader.lines();
        return Listing.of(
                reader.hosts().stream()
                        .map(node -> Row.of(Kind.FILE)
                                .with("Name", node + "_cluster.log")
                                .with("Text", text(call, cluster, reader, lines, node)))
                        .toList(),
                reader.errors());
    }

    private static String text(Call call, Cluster cluster, LogReader reader, List<Line> all, HostId node) {
        List<String> text = new ArrayList<>();
        if (!call.has("SkipClusterState")) {
            text.add("[=== Cluster ===]");
            text.add(cluster.id() + ", functional level " + cluster.version());
            text.add("[=== Nodes ===]");
            for (HostId one : cluster.nodes()) {
                Node member = call.state().node(one);
                text.add(member.number() + " " + one + " " + member.state() + ", vote " + member.vote());
            }
        }
        SimTime from = call.number("TimeSpan")
                .map(minutes -> SimTime.micros(Duration.ofMinutes(minutes.longValue())))
                .map(span -> new SimTime(Math.max(0, call.now().micros() - span)))
                .orElse(SimTime.ZERO);
        for (Log log : List.of(Log.SYSTEM, Log.CLUSTERING)) {
            text.add("[=== " + log + " logs ===]");
            all.stream()
                    .filter(line ->
                            line.host().equals(node) && line.entry().message().log() == log)
                    .filter(line -> !line.entry().isBackground())
                    .filter(line -> !from.isAfter(line.entry().at()))
                    .map(line -> line(line, reader))
                    .forEach(text::add);
        }
        return String.join("\r\n", text) + "\r\n";
    }

    private static String line(Line line, LogReader reader) {
        Level level = line.entry().message().level();
        String word = switch (level) {
            case CRITICAL, ERROR -> "ERR  ";
            case WARNING -> "WARN ";
            case INFORMATION -> "INFO ";
        };
        return reader.time(line.entry().at()).clockText() + " " + word
                + line.entry().message().id() + " " + line.entry().text();
    }
}
