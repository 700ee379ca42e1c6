package io.faultline.console.cmdlet;

import io.faultline.connectivity.Computer;
import io.faultline.connectivity.NameDirectory;
import io.faultline.console.ShellError;
import io.faultline.console.ShellError.Kind;
import io.faultline.console.ShellFailure;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.FaultDomain;
import io.faultline.fabric.host.Directory;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Session;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.Site;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.CsvNames;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Names become ids, case-blind; an unknown one gets the real product's answer and a guess. Texts: Win32 system error
/// codes 5042, 5013, 5007 and Hyper-V's own.
public final class Lookup {
    private Lookup() {}

    public static HostId node(Call call, String name) {
        FabricState state = call.state();
        List<Host> nodes = state.hosts().stream().filter(h -> h.node() != null).toList();
        return LookupScope.of(call)
                .select(
                        List.of(member(call, name, nodes)),
                        node -> LookupScope.Owner.of(state, node),
                        () -> unknownNode(call, name))
                .getFirst();
    }

    private static LookupScope.Owner ownerOf(Call call, VmId id) {
        return LookupScope.Owner.of(call.state(), call.state().vm(id).owner());
    }

    /// A destination may be any host: that it is no node of the cluster is for the preconditions to say.
    public static HostId destination(Call call, String name) {
        return member(call, name, call.state().hosts());
    }

    private static HostId member(Call call, String name, List<Host> hosts) {
        return find(hosts, h -> h.id().name(), name)
                .or(() -> find(hosts, h -> call.state().directory().fqdn(h.id()), name))
                .map(Host::id)
                .orElseThrow(() -> unknownNode(call, name));
    }

    private static ShellFailure unknownNode(Call call, String name) {
        return unknown(
                call,
                "0x800713B2",
                "ClusterNodeNotFound",
                "The cluster node is not found. An error occurred opening node '" + name + "'.",
                name,
                Names.NODE);
    }

    /// `HV01`, `HV01.contoso.com`, or the one that the console is on.
    public static HostId host(Call call, String name) {
        return findHost(call, name).orElseThrow(() -> unknownHost(call, name));
    }

    public static Optional<HostId> findHost(Call call, String name) {
        List<Host> hosts = call.state().hosts();
        boolean near = name.equals(".") || name.equalsIgnoreCase("localhost");
        return find(hosts, h -> h.id().name(), bare(name))
                .or(() ->
                        find(hosts, h -> h.id() + "." + call.state().directory().domainOf(h.id()), name))
                .or(() -> near ? find(hosts, h -> h.id().name(), here(call)) : Optional.empty())
                .map(Host::id)
                .or(() -> networkName(call, name).flatMap(found -> NameDirectory.owner(call.state(), found)));
    }

    /// The name of a cluster or a broker leads to the node on which it is online. Faults and cluster cmdlets mean the
    /// node itself, so a cluster's name does not stand for one there.
    private static Optional<Computer> networkName(Call call, String name) {
        Module module = call.cmdlet().module();
        return NameDirectory.findNetworkName(call.state(), name)
                .filter(found -> found instanceof Computer.Broker
                        || (module != Module.FAULTLINE && module != Module.FAILOVER_CLUSTERS));
    }

    private static ShellFailure unknownHost(Call call, String name) {
        if (networkName(call, name).isPresent()) {
            return Remoting.unreachable(call, name);
        }
        Computer known = Computers.find(call.state(), name).orElse(null);
        if (known != null && !(known instanceof Computer.Management || known instanceof Computer.Nobody)) {
            return missing(
                    call,
                    Refusal.of(
                            "0x80070035",
                            "ComputerNotFound",
                            "Running this command on '" + name + "' is not supported in this simulator",
                            "",
                            ""),
                    known instanceof Computer.FileServer
                            ? "Manage its shares with Invoke-Command or -CimSession, as in Get-SmbShare -CimSession "
                                    + name + "."
                            : "Specify the name of a Hyper-V host.",
                    name);
        }
        String text = isManagementComputer(name)
                ? "The computer '" + name + "' is not a Hyper-V host."
                : "The network path was not found. No computer named '" + name + "' could be reached.";
        return unknown(call, "0x80070035", "ComputerNotFound", text, name, Names.HOST);
    }

    private static boolean isManagementComputer(String name) {
        return bare(name).equalsIgnoreCase(Session.MANAGEMENT);
    }

    /// Removes the domain of the host or cluster that has this name, or else the default domain.
    static String bare(FabricState state, String name) {
        int dot = name.indexOf('.');
        if (dot > 0) {
            Directory directory = state.directory();
            for (Directory.Outsider outsider : directory.outsiders()) {
                HostId host = outsider.host();
                if (name.equalsIgnoreCase(directory.fqdn(host))) {
                    return host.name();
                }
                if (state.isNode(host)
                        && name.equalsIgnoreCase(
                                directory.fqdn(state.node(host).cluster().name(), host))) {
                    return name.substring(0, dot);
                }
            }
        }
        return bare(name);
    }

    /// Without the domain.
    static String bare(String name) {
        return NameDirectory.withoutDefaultDomain(name);
    }

    public static VmId role(Call call, String name) {
        return inScope(
                call,
                one(call, name),
                () -> unknown(
                        call,
                        "0x80071395",
                        "ClusterGroupNotFound",
                        "The cluster group could not be found. An error occurred opening group '" + name + "'.",
                        name,
                        Names.ROLE));
    }

    private static VmId inScope(Call call, Optional<VmId> found, Supplier<ShellFailure> notFound) {
        return LookupScope.of(call)
                .select(found.stream().toList(), id -> ownerOf(call, id), notFound)
                .getFirst();
    }

    /// By its name and not by a pattern.
    private static Optional<VmId> one(Call call, String name) {
        return Wildcard.isPattern(name)
                ? find(call.state().vms(), v -> v.id().name(), name).map(Vm::id)
                : ofNamedCluster(call, name)
                        .or(() -> VmNames.find(call, name, VmNames::serving).stream()
                                .findFirst());
    }

    /// Two clusters may each have a role of that name, the one the replica of the other.
    private static Optional<VmId> ofNamedCluster(Call call, String name) {
        LookupScope scope = LookupScope.of(call);
        return !scope.isLimited()
                ? Optional.empty()
                : call.state()
                        .vmsCalled(name)
                        .filter(Vm::isClustered)
                        .map(Vm::id)
                        .filter(id -> scope.contains(ownerOf(call, id)))
                        .findFirst();
    }

    /// `Virtual Machine SQL01`; the name of the VM alone does, too.
    public static VmId resource(Call call, String name) {
        String head = "Virtual Machine ";
        String bare = name.regionMatches(true, 0, head, 0, head.length()) ? name.substring(head.length()) : name;
        return inScope(
                call,
                one(call, bare).filter(id -> call.state().vm(id).isClustered()),
                () -> missing(
                        call,
                        "0x8007138F",
                        "ClusterResourceNotFound",
                        "The cluster resource could not be found. An error occurred opening resource '" + name + "'.",
                        Mistakes.any(
                                name,
                                Names.ROLE.in(call.state()).stream()
                                        .map(n -> head + n)
                                        .toList()),
                        bare));
    }

    public static ClusterId cluster(Call call, String name) {
        return Clusters.find(call.state(), name).map(Cluster::id).orElseThrow(() -> unknownCluster(call, name));
    }

    public static ShellFailure unknownCluster(Call call, String name) {
        return unknown(
                call,
                "0x80070035",
                "ClusterNotFound",
                "The cluster could not be found. Check the spelling of the cluster name '" + name + "'.",
                name,
                Names.CLUSTER);
    }

    public static NetworkId network(Call call, String name) {
        return find(call.state().networks(), n -> n.id().name(), name)
                .or(() -> call.state().clusters().stream()
                        .map(Cluster::id)
                        .filter(LookupScope.of(call)::contains)
                        .flatMap(cluster -> find(call.state().networks(cluster), Network::clusterName, name).stream())
                        .findFirst())
                .map(Network::id)
                .orElseThrow(() -> unknown(
                        call,
                        "0x800713B5",
                        "ClusterNetworkNotFound",
                        "The cluster network was not found. An error occurred opening network '" + name + "'.",
                        name,
                        Names.NETWORK));
    }

    /// One that a cluster knows: it was told of it, or it is a place.
    public static String site(Call call, Cluster cluster, String name) {
        return cluster.rules()
                .domain(name)
                .filter(one -> one.type() == FaultDomain.Type.SITE)
                .map(FaultDomain::name)
                .orElseGet(() -> site(call, name).name());
    }

    public static SiteId site(Call call, String name) {
        return find(call.state().sites(), s -> s.id().name(), name)
                .map(Site::id)
                .orElseThrow(() -> unknown(
                        call,
                        "SiteNotFound",
                        "SiteNotFound",
                        "The site '" + name + "' was not found.",
                        name,
                        Names.SITE));
    }

    public static VolumeId volume(Call call, String name) {
        FabricState state = call.state();
        LookupScope scope = LookupScope.of(call);
        Function<Volume, LookupScope.Owner> ownerOf = volume -> LookupScope.Owner.of(state, volume);
        List<Volume> local = state.volumes().stream()
                .filter(volume -> scope.contains(ownerOf.apply(volume)))
                .toList();
        Optional<Volume> found = findVolume(local, name).or(() -> findVolume(state.volumes(), name));
        return scope.select(found.stream().toList(), ownerOf, () -> unknownVolume(call, name))
                .getFirst()
                .id();
    }

    private static Optional<Volume> findVolume(List<Volume> volumes, String name) {
        return find(volumes, v -> v.id().name(), name)
                .or(() -> find(volumes, v -> v.id().title(), name))
                .or(() -> find(volumes, CsvNames::resourceName, name));
    }

    public static ShellFailure unknownVolume(Call call, String name) {
        return unknown(
                call,
                "0x8007138F",
                "ClusterSharedVolumeNotFound",
                "The cluster resource could not be found. An error occurred opening resource '" + name + "'.",
                name,
                Names.VOLUME);
    }

    /// Hyper-V's cmdlets take wildcards, also to act.
    public static List<VmId> vms(Call call, String pattern) {
        return vms(call, pattern, VmNames::serving);
    }

    /// @param side which of the two VMs of a replication is meant
    public static List<VmId> vms(Call call, String pattern, Function<Replication, VmId> side) {
        List<VmId> found = VmNames.find(call, pattern, side);
        if (found.isEmpty()) {
            throw unknownVm(call, pattern, "");
        }
        for (VmId vm : found) {
            HostId owner = call.state().vm(vm).owner();
            if (Reachability.isOutOfReach(call, owner)) {
                throw new ShellFailure(Remoting.silent(call, owner));
            }
        }
        return found;
    }

    public static ShellFailure unknownVm(Call call, String name, String otherwise) {
        List<String> known = Names.VM.in(call.state());
        boolean elsewhere = known.stream().anyMatch(name::equalsIgnoreCase);
        String guess = elsewhere ? "" : Mistakes.maybe(name, known);
        String other = elsewhere
                ? "Use -ComputerName to look for the virtual machine on another host."
                : Mistakes.any(name, known);
        String maybe = guess.isEmpty() ? otherwise.isEmpty() ? other : otherwise : guess;
        return missing(
                call,
                "InvalidParameter",
                "InvalidParameter",
                "Hyper-V was unable to find a virtual machine with name \"" + name + "\".",
                maybe,
                name);
    }

    public static ShellFailure unknown(Call call, String code, String reason, String text, String name, Names names) {
        boolean local = isManagementComputer(name)
                || (name.equalsIgnoreCase("localhost")
                        && call.state().directory().session().here() == null);
        String suggestion = local && (names == Names.HOST || names == Names.NODE || names == Names.CLUSTER)
                ? Session.MANAGEMENT + " is the management computer. To run the command on a host, run Enter-PSSession "
                        + here(call) + " first."
                : Mistakes.any(name, names.in(call.state()));
        return missing(call, code, reason, text, suggestion, name);
    }

    /// @param known names that there are
    public static ShellFailure unknown(
            Call call, String code, String reason, String text, String name, List<String> known) {
        return missing(call, code, reason, text, Mistakes.any(name, known), name);
    }

    private static ShellFailure missing(Call call, String code, String reason, String text, String maybe, String name) {
        return missing(call, new Refusal(code, reason, text), maybe, name);
    }

    private static ShellFailure missing(Call call, Refusal error, String maybe, String name) {
        return new ShellFailure(new ShellError(
                Kind.CLUSTER,
                error.code(),
                error.reason(),
                error.text(),
                maybe,
                call.where(),
                name,
                error.figures(),
                "",
                error.parts()));
    }

    /// The host that the console is on, as the prompt says. From the management computer, a cmdlet that names no host
    /// speaks to the first one (ledger `migration.who-is-where`).
    public static String here(Call call) {
        HostId here = call.state().directory().session().here();
        return here != null
                ? here.name()
                : call.state().hosts().stream()
                        .findFirst()
                        .map(h -> h.id().name())
                        .orElse("localhost");
    }

    private static <T> Optional<T> find(List<T> all, Function<T, String> nameOf, String name) {
        Optional<T> exact =
                all.stream().filter(t -> nameOf.apply(t).equals(name)).findFirst();
        return exact.or(() ->
                all.stream().filter(t -> nameOf.apply(t).equalsIgnoreCase(name)).findFirst());
    }
}
