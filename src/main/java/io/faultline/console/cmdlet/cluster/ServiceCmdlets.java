package io.faultline.console.cmdlet.cluster;

import io.faultline.connectivity.SanAccess;
import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Mistakes;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.Remoting;
import io.faultline.console.cmdlet.Waiting;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.StartKind;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.host.IscsiInitiator;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.host.WindowsFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The cluster service on one node, as Windows has it, and on all of them at once.
public final class ServiceCmdlets {
    private static final String CLUSTER = "ClusSvc";
    private static final String HYPER_V = "vmms";
    public static final String SIMULATED = "The simulated services are ClusSvc, MSiSCSI and vmms.";

    private ServiceCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Start-Cluster",
                        Module.FAILOVER_CLUSTERS,
                        "Starts the Cluster service on all nodes on which it is stopped.",
                        "Start-Cluster -Name CL01",
                        (Body.Action) ServiceCmdlets::start,
                        Clusters.parameter("Name").called("Cluster").at(0),
                        Waiting.seconds()),
                Cmdlet.of(
                        "Stop-Cluster",
                        Module.FAILOVER_CLUSTERS,
                        "Stops the Cluster service on all nodes. By default, virtual machines are saved.",
                        "Stop-Cluster -Cluster CL01 -Force",
                        (Body.Action) call -> List.of(new OperatorCommand.StopCluster(
                                Clusters.cluster(call).id())),
                        Clusters.parameter().called("Name").at(0).piped(Kind.CLUSTER),
                        Parameter.flag("Force", "Runs the command without asking for confirmation."),
                        Waiting.seconds()),
                Cmdlet.of(
                        "Get-Service",
                        Module.MANAGEMENT,
                        "Gets the Failover Clustering, iSCSI and Hyper-V services of a host.",
                        "Get-Service ClusSvc -ComputerName HV02",
                        (Body.Query) ServiceCmdlets::services,
                        name(),
                        Parameter.of(
                                        "DisplayName",
                                        Names.OTHER,
                                        "Specifies the display names. Wildcards are permitted.")
                                .list(),
                        computer().piped(Kind.NODE)),
                service(
                        "Start-Service",
                        "Starts the Cluster service or the iSCSI initiator service on a host.",
                        node -> new OperatorCommand.StartNode(node, StartKind.NORMAL)),
                service(
                        "Stop-Service",
                        "Stops the Cluster service on a host. Its roles are moved to other nodes first.",
                        node -> new OperatorCommand.StopNode(node, true)),
                Cmdlet.of(
                        "Set-Service",
                        Module.MANAGEMENT,
                        "Starts the Cluster service or the iSCSI initiator service, or sets the startup type of the latter.",
                        "Set-Service ClusSvc -ComputerName HV02 -Status Running",
                        (Body.Action) ServiceCmdlets::set,
                        name().called("ServiceName", "InputObject").required().piped(Kind.SERVICE),
                        computer(),
                        Parameter.choice("Status", "System.String", new String[] {"Running"}, "Starts the service."),
                        Parameter.choice(
                                "StartupType",
                                "System.ServiceProcess.ServiceStartMode",
                                new String[] {"Automatic", "Manual"},
                                "Specifies the startup type.")),
                Cmdlet.of(
                        "Restart-Service",
                        Module.MANAGEMENT,
                        "Starts a stopped Cluster service. A restart of vmms changes nothing in this simulator.",
                        "Restart-Service vmms",
                        (Body.Action) call -> call.texts("Name").stream()
                                .flatMap(service -> restart(call, service).stream())
                                .toList(),
                        name().called("ServiceName", "InputObject").required().piped(Kind.SERVICE),
                        Parameter.flag("Force", "Runs the command without asking for confirmation.")));
    }

    private static Parameter name() {
        return Parameter.of(
                        "Name", Names.OTHER, "Specifies the service name, such as ClusSvc. Wildcards are permitted.")
                .called("ServiceName")
                .at(0)
                .list();
    }

    private static Parameter computer() {
        return Parameter.of("ComputerName", Names.HOST, "Specifies the host. The default is the current host.")
                .list();
    }

    private static Cmdlet service(String name, String synopsis, Function<HostId, Command> command) {
        return Cmdlet.of(
                name,
                Module.MANAGEMENT,
                synopsis,
                name + " ClusSvc",
                (Body.Action) call -> call.texts("Name").stream()
                        .flatMap(service -> startOrStop(call, service, name.startsWith("Start"), command).stream())
                        .toList(),
                name().called("ServiceName", "InputObject", "DisplayName")
                        .required()
                        .piped(Kind.SERVICE),
                Parameter.flag("Force", "Runs the command without asking for confirmation."));
    }

    private static List<Command> startOrStop(
            Call call, String service, boolean start, Function<HostId, Command> command) {
        Optional<HostId> initiator = InitiatorService.host(call, service).filter(_ -> start);
        if (initiator.isPresent()) {
            return InitiatorService.start(call, initiator.get());
        }
        HostId node = node(call, service);
        return isAlready(call, node, start) ? List.of() : List.of(command.apply(node));
    }

    /// Windows has many more services, so only a likely misspelling is reported as not found.
    private static void requireSimulated(Call call, String name) {
        List<String> known = List.of(CLUSTER, InitiatorService.NAME, HYPER_V);
        if (known.stream().noneMatch(service -> Clusters.matches(name, service))
                && Mistakes.maybe(name, known).isEmpty()) {
            throw call.notSupported("The service '" + name + "'", SIMULATED);
        }
    }

    private static List<Command> restart(Call call, String service) {
        String[] parts = service.split("@", 2);
        HostId host = Lookup.host(call, parts.length == 1 ? Lookup.here(call) : parts[1]);
        if (!Reachability.reaches(call.state(), host)) {
            throw new ShellFailure(Remoting.silent(call, host));
        }
        if (parts[0].equalsIgnoreCase(HYPER_V)
                && call.state().host(host).software().has(WindowsFeature.HYPER_V)) {
            call.warn("A restart of vmms changes nothing in this simulator. In Windows Server, virtual machines keep"
                    + " running, but migrations and replication are interrupted.");
            return List.of();
        }
        if (call.state().node(node(call, service)).state() != NodeState.DOWN) {
            throw call.notSupported(
                    "Restarting a running Cluster service", "Run Stop-ClusterNode, then Start-ClusterNode.");
        }
        return List.of(new OperatorCommand.StartNode(host, StartKind.NORMAL));
    }

    private static List<Command> set(Call call) {
        List<String> computers = call.texts("ComputerName");
        return call.texts("Name").stream()
                .flatMap(service -> computers.isEmpty()
                        ? Stream.of(service)
                        : computers.stream().map(host -> service + "@" + CimSession.host(call, host)))
                .flatMap(service -> InitiatorService.host(call, service)
                        .map(host -> InitiatorService.set(call, host))
                        .orElseGet(() -> setClusterService(call, node(call, service)))
                        .stream())
                .toList();
    }

    private static List<Command> setClusterService(Call call, HostId node) {
        if (call.text("StartupType").filter(type -> !type.equals("Automatic")).isPresent()) {
            throw call.notSupported("A startup type other than Automatic for the Cluster service", "");
        }
        return call.has("Status") && !isAlready(call, node, true)
                ? List.of(new OperatorCommand.StartNode(node, StartKind.NORMAL))
                : List.of();
    }

    private static boolean isAlready(Call call, HostId host, boolean running) {
        Node node = call.state().node(host);
        return !call.variables().options().verbatim()
                && Reachability.reaches(call.state(), host)
                && (running ? node.isMember() : node.state() == NodeState.DOWN);
    }

    /// One that came through the pipe says where it is: `ClusSvc@HV02`.
    private static HostId node(Call call, String service) {
        String[] parts = service.replaceFirst("(?i)^Cluster Service", CLUSTER).split("@", 2);
        if (InitiatorService.host(call, service).isPresent()) {
            throw call.notSupported("Stopping or restarting the " + InitiatorService.NAME + " service", "");
        }
        requireSimulated(call, parts[0]);
        if (!parts[0].equalsIgnoreCase(CLUSTER)) {
            throw call.fails(
                    parts[0].equalsIgnoreCase(HYPER_V) ? ShellError.Kind.NOT_MODELLED : ShellError.Kind.CLUSTER,
                    "NoServiceFoundForGivenName",
                    "ServiceNotFound",
                    parts[0].equalsIgnoreCase(HYPER_V)
                            ? "Stopping the " + HYPER_V
                                    + " service is not supported in this simulator. In Windows Server, virtual machines keep running when it stops."
                            : "Cannot find any service with service name '" + parts[0] + "'.",
                    "Did you mean " + CLUSTER + "?");
        }
        return Lookup.node(call, parts.length == 1 ? Lookup.here(call) : parts[1]);
    }

    private static List<Command> start(Call call) {
        List<HostId> stopped = new ArrayList<>();
        Cluster cluster = named(call);
        for (HostId node : cluster.nodes()) {
            if (call.state().node(node).state() == NodeState.DOWN
                    && call.state().host(node).isRunning()) {
                stopped.add(node);
            }
        }
        return stopped.stream()
                .<Command>map(node -> new OperatorCommand.StartNode(node, StartKind.NORMAL))
                .toList();
    }

    private static Cluster named(Call call) {
        return call.text("Name")
                .map(name -> call.state().cluster(Lookup.cluster(call, name)))
                .orElseGet(() -> Clusters.cluster(call));
    }

    private static Listing services(Call call) {
        call.texts("Name").forEach(name -> requireSimulated(call, name));
        List<String> hosts = call.texts("ComputerName");
        List<Row> rows = new ArrayList<>();
        for (String name : hosts.isEmpty() ? List.of(Lookup.here(call)) : hosts) {
            HostId host = CimSession.host(call, name);
            if (!Reachability.reaches(call.state(), host)) {
                throw call.fails(
                        ShellError.Kind.CLUSTER,
                        "CouldNotAccessServices",
                        "HostNotRunning",
                        "Cannot open Service Control Manager on computer '" + host + "'.",
                        "");
            }
            rows.addAll(ofHost(call, host));
        }
        List<String> titles = call.texts("DisplayName");
        if (!titles.isEmpty()) {
            Predicate<Row> wanted = row ->
                    titles.stream().anyMatch(title -> Clusters.matches(title, String.valueOf(row.get("DisplayName"))));
            rows.removeIf(wanted.negate());
            if (rows.isEmpty()) {
                throw call.notSupported("The service '" + titles.getFirst() + "'", SIMULATED);
            }
        }
        return Clusters.named(
                call, rows, "NoServiceFoundForGivenName", "Cannot find any service with the specified name.");
    }

    private static Row row(HostId host, String name, String title, boolean runs) {
        return Row.of(Kind.SERVICE)
                .with("Status", runs ? "Running" : "Stopped")
                .with("Name", name)
                .with("DisplayName", title)
                .with("MachineName", host.name())
                .with("StartType", "Automatic")
                .with("CanStop", runs)
                .known(name + "@" + host);
    }

    /// Returns the simulated services of a host.
    public static List<Row> ofHost(Call call, HostId host) {
        List<Row> rows = new ArrayList<>();
        Node node = call.state().host(host).node();
        boolean runs = node != null && node.state() != NodeState.DOWN;
        rows.add(
                row(host, CLUSTER, "Cluster Service", runs).with("StartType", node == null ? "Disabled" : "Automatic"));
        IscsiInitiator initiator = SanAccess.initiator(call.state(), host);
        rows.add(row(host, InitiatorService.NAME, InitiatorService.DISPLAY_NAME, initiator.running())
                .with("StartType", initiator.automatic() ? "Automatic" : "Manual"));
        if (call.state().host(host).software().has(WindowsFeature.HYPER_V)) {
            rows.add(row(host, HYPER_V, "Hyper-V Virtual Machine Management", true));
        }
        return rows;
    }
}
