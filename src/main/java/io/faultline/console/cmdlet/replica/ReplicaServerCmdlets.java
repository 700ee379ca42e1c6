package io.faultline.console.cmdlet.replica;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.Truth;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.command.ReplicationCommand;
import io.faultline.fabric.replica.ReplicaServer;
import io.faultline.fabric.replica.ReplicationAuthentication;
import io.faultline.fabric.replica.ReplicationSettings;
import io.faultline.fabric.state.FabricState;
import io.faultline.precondition.ReplicaServerPreconditions;
import io.faultline.replica.ReplicaCertificates;
import io.faultline.replica.ReplicaReceiver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A host as a Replica server.
public final class ReplicaServerCmdlets {
    static final String COMPUTER = "ComputerName";
    private static final String ENABLED = "ReplicationEnabled";
    private static final String BY = "AllowedAuthenticationType";
    private static final String ANY = "ReplicationAllowedFromAnyServer";
    private static final String HTTP = "KerberosAuthenticationPort";
    private static final String HTTPS = "CertificateAuthenticationPort";
    private static final String STORAGE = "DefaultStorageLocation";
    private static final int LOWEST = Integer.MIN_VALUE;
    private static final int HIGHEST = Integer.MAX_VALUE;

    private ReplicaServerCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Set-VMReplicationServer",
                        Module.HYPER_V,
                        "Configures a host as a Replica server.",
                        "Set-VMReplicationServer -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $true -DefaultStorageLocation 'D:\\Hyper-V Replica' -ComputerName HV02",
                        (Body.Action) call -> hosts(call).stream()
                                .flatMap(host -> configure(call, host).stream())
                                .toList(),
                        Truth.parameter(ENABLED, "Specifies whether the host is enabled as a Replica server.")
                                .called("RepEnabled")
                                .at(0),
                        Parameter.choice(
                                        BY,
                                        "Microsoft.HyperV.PowerShell.RecoveryAuthenticationType",
                                        ReplicationAuthentication.values(),
                                        "Specifies the authentication types that primary servers can use.")
                                .called("AuthType")
                                .at(1),
                        Truth.parameter(
                                        ANY,
                                        "Specifies whether replication is allowed from any server or only from servers that have an authorization entry.")
                                .called("AllowAnyServer")
                                .at(2),
                        Parameter.of(
                                        STORAGE,
                                        Names.VOLUME,
                                        "Specifies the default volume, or a path on it, where replicas are stored.")
                                .called("StorageLoc"),
                        Parameter.whole(
                                        HTTP,
                                        LOWEST,
                                        HIGHEST,
                                        "Specifies the port for Kerberos authentication (HTTP). The default is 80.")
                                .called("KerbAuthPort"),
                        Parameter.whole(
                                        HTTPS,
                                        LOWEST,
                                        HIGHEST,
                                        "Specifies the port for certificate-based authentication (HTTPS). The default is 443.")
                                .called("CertAuthPort"),
                        Thumbprints.parameter(),
                        Parameter.of(
                                "MonitoringInterval",
                                Names.OTHER,
                                "Specifies the interval over which replication statistics are collected, such as 12:00:00: 1, 2, 3, 4, 6, 8, 12 or 24 hours, or 2 to 7 days."),
                        Parameter.of(
                                "MonitoringStartTime",
                                Names.OTHER,
                                "Specifies the time at which the monitoring interval starts, such as 09:00."),
                        Parameter.flag("Force", "Runs the command without asking for confirmation."),
                        computer()),
                Cmdlet.of(
                        "Get-VMReplicationServer",
                        Module.HYPER_V,
                        "Gets the Replica server settings of a host.",
                        "Get-VMReplicationServer HV02",
                        (Body.Query) call -> Listing.of(hosts(call).stream()
                                .map(host -> row(call, host))
                                .toList()),
                        computer().at(0)),
                Cmdlet.of(
                        "Test-VMReplicationConnection",
                        Module.HYPER_V,
                        "Tests whether a Replica server accepts replication from a host.",
                        "Test-VMReplicationConnection -ReplicaServerName HV02 -ReplicaServerPort 80 -AuthenticationType Kerberos",
                        (Body.Answer) ReplicaServerCmdlets::test,
                        ReplicationSettingsAsked.server().at(0).required(),
                        ReplicationSettingsAsked.port().at(1).required(),
                        ReplicationSettingsAsked.authentication().at(2).required(),
                        Thumbprints.parameter().at(3),
                        Truth.parameter(
                                "BypassProxyServer",
                                "Specifies whether to bypass the proxy server. This parameter has no effect in this simulator."),
                        Parameter.of(
                                COMPUTER,
                                Names.HOST,
                                "Specifies the host from which to test the connection. The default is the current host.")));
    }

    static Parameter computer() {
        return Parameter.of(
                        COMPUTER,
                        Names.HOST,
                        "Specifies the hosts on which to run the cmdlet. The default is the current host.")
                .list()
                .piped(Kind.VM_HOST, Kind.NODE, Kind.REPLICA_SERVER);
    }

    static List<HostId> hosts(Call call) {
        List<String> names = call.texts(COMPUTER);
        return (names.isEmpty() ? List.of(Reachability.defaultHost(call)) : names)
                .stream().map(name -> Lookup.host(call, name)).toList();
    }

    private static List<Command> configure(Call call, HostId host) {
        if (call.variables().options().journal() && call.bound().keySet().equals(Set.of(COMPUTER, Thumbprints.NAME))) {
            return List.of(new DirectoryCommand.SelectCertificate(
                    host, call.text(Thumbprints.NAME).orElseThrow()));
        }
        return Stream.concat(Thumbprints.selectValid(call, host).stream(), Stream.of(set(call, host)))
                .toList();
    }

    /// What is not said stays as it is. A disk that nobody ever named is told as what it is.
    private static Command set(Call call, HostId host) {
        ReplicaServer now = call.state().replicas().ground().server(host);

        Boolean enabled = Truth.of(call, ENABLED);
        Boolean any = Truth.of(call, ANY);
        if (Boolean.TRUE.equals(enabled)
                && any == null
                && !now.anyServer()
                && now.entries().isEmpty()) {
            call.diagnose(
                    host + " does not allow replication from any server yet. Run New-VMReplicationAuthorizationEntry,"
                            + " or use -ReplicationAllowedFromAnyServer $true with -DefaultStorageLocation.");
        }
        ReplicaServer.Monitoring was = now.monitoring();
        Optional<VolumeFolder> location = call.text(STORAGE).map(path -> ReplicaLocations.parse(call, path, host));
        return new ReplicationCommand.SetReplicaServer(
                host,
                enabled == null ? now.enabled() : enabled,
                call.choice(BY, now.authentication()),
                call.number(HTTP).map(Number::intValue).orElse(now.httpPort()),
                call.number(HTTPS).map(Number::intValue).orElse(now.httpsPort()),
                any == null ? now.anyServer() : any,
                location.isPresent() ? location.get().volume() : storage(call, host, now),
                new ReplicaServer.Monitoring(
                        call.text("MonitoringInterval")
                                .map(text -> monitoringMinutes(call, text))
                                .orElse(was.minutes()),
                        call.text("MonitoringStartTime")
                                .map(text -> Spans.clock(call, "MonitoringStartTime", text))
                                .orElse(was.start())),
                location.map(VolumeFolder::path).orElse(now.folder()));
    }

    private static int monitoringMinutes(Call call, String text) {
        Duration interval = Spans.read(call, "MonitoringInterval", text);
        if (interval.toSecondsPart() != 0) {
            throw call.fails(
                    ShellError.Kind.STATE,
                    "InvalidParameter",
                    "MonitoringInterval",
                    ReplicaServer.Monitoring.VALID_INTERVALS,
                    "");
        }
        return (int) interval.toMinutes();
    }

    private static @Nullable VolumeId storage(Call call, HostId host, ReplicaServer now) {

        boolean unnamed = now.storage() == null && now.enabled() && now.anyServer();
        return unnamed ? ReplicaReceiver.volume(call.state(), host).orElse(null) : now.storage();
    }

    private static Row row(Call call, HostId host) {
        ReplicaServer server = call.state().replicas().ground().server(host);
        VolumeId storage = server.storage();
        return Row.of(Kind.REPLICA_SERVER)
                .with(ENABLED, server.enabled())
                .with(BY, server.authentication())
                .with(HTTP, server.httpPort())
                .with(HTTPS, server.httpsPort())
                .with(ANY, server.anyServer())
                .with(
                        Thumbprints.NAME,
                        server.enabled() && server.authentication().allows(ReplicationAuthentication.CERTIFICATE)
                                ? ReplicaCertificates.thumbprint(call.state(), host)
                                : null)
                .with(STORAGE, ReplicaLocations.format(call, storage, server.folder()))
                .with(
                        "AuthorizationEntries",
                        server.entries().stream()
                                .map(ReplicaServer.AuthorizationEntry::primary)
                                .toList())
                .with(
                        "MonitoringInterval",
                        Duration.ofMinutes(server.monitoring().minutes()))
                .with("MonitoringStartTime", server.monitoring().start())
                .with(COMPUTER, host.name())
                .known(host.name());
    }

    private static String test(Call call) {
        HostId from = Lookup.host(call, call.text(COMPUTER).orElseGet(() -> Reachability.defaultHost(call)));
        FabricState state = Thumbprints.tryOut(call, from);
        ReplicationSettings asked =
                ReplicationSettingsAsked.of(call, ReplicationSettings.to("", 80, ReplicationAuthentication.KERBEROS));
        List<Refusal> refusals = ReplicaServerPreconditions.taking(state, from, asked);
        if (!refusals.isEmpty()) {
            Refusal first = refusals.getFirst();
            throw call.fails(ShellError.Kind.STATE, first.code(), first.reason(), first.text(), "");
        }
        return "The connection to the specified Replica server with the specified parameters was successful.";
    }
}
