package io.faultline.console.cmdlet.replica;

import io.faultline.connectivity.Addresses;
import io.faultline.connectivity.Computer;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.host.AdapterCmdlets;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.host.Directory;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.migration.HostMigration;
import io.faultline.fabric.network.Nic;
import io.faultline.fabric.state.FabricState;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The conditions of a firewall rule. A simulated port is open or closed for everyone, so conditions are supported
/// only if they admit all hosts that use the port.
@NullMarked
final class FirewallScope {
    static final List<Parameter> PARAMETERS = List.of(
            condition("LocalPort", "Specifies the ports or port ranges."),
            condition("Protocol", "Specifies the protocol, which must include TCP."),
            condition("Direction", "Specifies the direction, which must be Inbound."),
            condition("Action", "Specifies the action, which must be Allow."),
            condition("Profile", "Specifies the profiles, which must include Domain, or Public in a workgroup."),
            condition(
                    "RemoteAddress",
                    "Specifies addresses, subnets, ranges or LocalSubnet, which must include all hosts that use the port."),
            condition("LocalAddress", "Specifies addresses, subnets or ranges, which must include the host."),
            condition("RemotePort", "Specifies the source ports, which must be Any."),
            condition(
                    "InterfaceAlias",
                    "Specifies the interfaces, which must include the one that receives the traffic."),
            condition("InterfaceType", "Specifies the interface type, which must be Any or Wired."),
            condition(
                    "Program",
                    "Specifies the program: Any, System for Hyper-V Replica, or vmms.exe for live migration."),
            condition("Service", "Specifies the service: Any, or vmms for live migration."),
            condition("EdgeTraversalPolicy", "Specifies Block or Allow. No simulated traffic crosses a NAT device."),
            Parameter.of(
                    "Description",
                    Names.OTHER,
                    "Specifies a description. This parameter has no effect in this simulator."));

    private FirewallScope() {}

    private static Parameter condition(String name, String help) {
        return Parameter.of(name, Names.OTHER, help).list();
    }

    /// Fails unless the conditions of a call let the traffic of a built-in rule through.
    static void verify(Call call, HostId host, FirewallRule rule) {
        boolean migration = rule == FirewallRule.LIVE_MIGRATION;
        boolean workgroup = call.state().directory().domainOf(host).equalsIgnoreCase(Directory.WORKGROUP);
        require(call, "Protocol", "TCP", "6", "Any");
        require(call, "Direction", "Inbound", "In");
        require(call, "Action", "Allow");
        require(call, "Profile", "Any", workgroup ? "Public" : "Domain");
        require(call, "RemotePort", "Any");
        require(call, "InterfaceType", "Any", "Wired", "LAN");
        require(call, "Program", "Any", migration ? "*\\system32\\vmms.exe" : "System");
        require(call, "Service", "Any", migration ? "vmms" : "Any");
        require(call, "EdgeTraversalPolicy", "Block", "Allow", "No", "Yes");
        if (!includesPort(call, rule.port(call.state(), host))) {
            throw call.notSupported("Changing the port of a built-in rule", "");
        }
        verifyAddresses(call, host, migration);
    }

    private static void verifyAddresses(Call call, HostId host, boolean migration) {
        requireAddress(call, "LocalAddress", host, host, migration);
        if (call.has("RemoteAddress")) {
            peers(call.state(), host, migration)
                    .forEach(peer -> requireAddress(call, "RemoteAddress", host, peer, migration));
        }
        require(
                call,
                "InterfaceAlias",
                Stream.concat(
                                Stream.of("Any"),
                                networks(call.state(), host, migration).stream()
                                        .map(network -> AdapterCmdlets.interfaceAlias(
                                                call.state().host(host), network.name())))
                        .toArray(String[]::new));
    }

    static boolean includesPort(Call call, int port) {
        return !call.has("LocalPort") || values(call, "LocalPort").anyMatch(text -> FirewallRanges.hasPort(text, port));
    }

    static void require(Call call, String parameter, String... supported) {
        if (call.has(parameter)
                && values(call, parameter)
                        .noneMatch(value ->
                                Arrays.stream(supported).anyMatch(pattern -> Wildcard.matches(pattern, value)))) {
            throw call.notSupported(
                    "A rule with -" + parameter + " " + String.join(", ", call.texts(parameter)),
                    "Use -" + parameter + " " + supported[0] + ".");
        }
    }

    private static Stream<String> values(Call call, String parameter) {
        return call.texts(parameter).stream()
                .flatMap(text -> Arrays.stream(text.split(",", -1)))
                .map(String::strip);
    }

    private static void requireAddress(Call call, String parameter, HostId host, HostId owner, boolean migration) {
        FabricState state = call.state();
        List<String> addresses = networks(state, owner, migration).stream()
                .map(network -> Addresses.of(state, new Computer.Server(owner, network)))
                .toList();
        if (call.has(parameter)
                && !addresses.isEmpty()
                && addresses.stream()
                        .noneMatch(address -> values(call, parameter)
                                .anyMatch(text -> text.equalsIgnoreCase("LocalSubnet")
                                        ? Addresses.isNear(state, host, address)
                                        : FirewallRanges.hasAddress(text, address)))) {
            throw call.notSupported(
                    "A rule whose -" + parameter + " leaves out " + owner + " (" + String.join(", ", addresses) + ")",
                    "Nothing was changed. Include every host that uses the port.");
        }
    }

    private static List<NetworkId> networks(FabricState state, HostId host, boolean migration) {
        if (!migration) {
            return Addresses.home(state, host).stream().toList();
        }
        HostMigration settings = state.host(host).software().hyperV().migration();
        return state.host(host).nics().stream()
                .map(Nic::network)
                .filter(network -> state.isNode(host)
                        ? state.clusterOf(host).settings().migration().allows(state.network(network))
                        : settings.anyNetwork() || settings.networks().contains(network))
                .toList();
    }

    /// Returns the hosts that connect to the port or, if none is known to, all other hosts.
    private static List<HostId> peers(FabricState state, HostId host, boolean migration) {
        List<HostId> own = clusterNodes(state, host);
        Stream<HostId> senders = migration
                ? own.stream()
                : state.replicas().current().stream()
                        .filter(replication ->
                                own.contains(state.vm(replication.replica()).owner()))
                        .flatMap(replication -> clusterNodes(
                                state, state.vm(replication.primary()).owner())
                                .stream());
        List<HostId> known =
                senders.filter(other -> !other.equals(host)).distinct().toList();
        return known.isEmpty()
                ? state.hosts().stream()
                        .map(Host::id)
                        .filter(other -> !own.contains(other) && !state.isAzure(other))
                        .toList()
                : known;
    }

    private static List<HostId> clusterNodes(FabricState state, HostId host) {
        return state.isNode(host) ? state.clusterOf(host).nodes() : List.of(host);
    }
}
