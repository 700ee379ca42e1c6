package io.faultline.console.cmdlet.cluster;

import io.faultline.connectivity.AddedResources;
import io.faultline.connectivity.ClusterResource;
import io.faultline.connectivity.ClusterResources;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.VmNames;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Reference;
import io.faultline.console.rows.Row;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NodeState;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.fabric.cluster.CoreGroup;
import io.faultline.fabric.cluster.CoreResource;
import io.faultline.fabric.cluster.ResourceGroup;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.CsvNames;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.RolePolicy;
import io.faultline.fabric.vm.RoleProperty;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the cluster believes, as rows.
final class ClusterRows {
    private static final String MACHINE = "VirtualMachine";

    private static final RolePolicy DEFAULT_POLICY = RolePolicy.of(VmSpec.MEDIUM, List.of(), List.of());

    private ClusterRows() {}

    static Row cluster(FabricState state, Cluster cluster) {
        Row row = Row.of(Kind.CLUSTER).with("Name", cluster.id().name());
        for (ClusterProperty property : ClusterProperty.values()) {
            if (property.existsOn(cluster.version())) {
                row.with(
                        property.toString(),
                        ClusterStates.setting(property, cluster.settings().get(property)));
            }
        }
        if (cluster.version().hasSites()) {
            row.with("PreferredSite", cluster.settings().preferredSite());
        }
        boolean tells = cluster.nodes().stream()
                .anyMatch(node -> state.host(node).windows().isAtLeast(WindowsVersion.WS2016));
        if (tells) {
            row.with("ClusterFunctionalLevel", cluster.version().functionalLevel());
        }
        row.with("WitnessDynamicWeight", cluster.quorum().witnessWeight());
        if (cluster.version().isAtLeast(WindowsVersion.WS2016)) {
            row.with("S2DEnabled", state.storage().isSpacesDirectEnabled(cluster.id()) ? 1 : 0);
        }
        row.with("Domain", CommonProperties.domain(state, cluster)).with("SharedVolumesRoot", "C:\\ClusterStorage");
        return CommonProperties.ofCluster(row, state, cluster);
    }

    static List<Row> nodes(Call call, Cluster cluster) {
        ClusterCaveats.ofNodes(call, cluster);
        return cluster.nodes().stream()
                .map(id -> node(call.state(), cluster, id))
                .toList();
    }

    static Row node(FabricState state, Cluster cluster, HostId id) {
        Node node = state.node(id);
        WindowsVersion windows = state.host(id).windows();
        Row row = Row.of(Kind.NODE)
                .with("Name", id.name())
                .with("State", ClusterStates.ofNode(node.state()))
                .with("Id", Integer.toString(node.number()))
                .with("NodeWeight", node.weight())
                .with("DynamicWeight", node.vote())
                .with("NodeName", id.name())
                .with("Cluster", cluster.id().name())
                .with("StatusInformation", status(node))
                .with("MajorVersion", windows.isAtLeast(WindowsVersion.WS2016) ? 10 : 6)
                .with("MinorVersion", minor(windows))
                .with("BuildNumber", windows.build())
                .with("DrainStatus", node.drain().status())
                .with(
                        "DrainTarget",
                        node.drain().target() == null
                                ? null
                                : node.drain().target().name());
        CommonProperties.ofNode(row, state, cluster, id);
        return cluster.version().isAtLeast(WindowsVersion.WS2019) ? row.with("Type", "Node") : row;
    }

    private static String status(Node node) {
        boolean special = node.state() == NodeState.QUARANTINED || node.state() == NodeState.ISOLATED;
        return special ? node.state().toString() : "Normal";
    }

    private static int minor(WindowsVersion windows) {
        return switch (windows) {
            case WS2012 -> 2;
            case WS2012R2 -> 3;
            case WS2016, WS2019, WS2022, WS2025 -> 0;
        };
    }

    /// Returns the groups that are not virtual machines.
    static List<Row> builtInGroups(FabricState state, Cluster cluster) {
        ClusterResources resources = ClusterResources.of(state, cluster);
        List<Row> rows = new ArrayList<>();
        String core = CoreGroup.CLUSTER.toString();
        rows.add(group(
                cluster,
                core,
                cluster.coreGroupOwner(),
                resources.groupState(core).toString(),
                DEFAULT_POLICY,
                "Cluster"));
        String storage = CoreGroup.AVAILABLE_STORAGE.toString();
        List<ClusterResource> disks = resources.members(storage);
        rows.add(group(
                cluster,
                storage,
                disks.isEmpty()
                        ? cluster.emptyStorageOwner(state.members(cluster))
                        : disks.getFirst().owner(),
                resources.groupState(storage).toString(),
                DEFAULT_POLICY,
                "AvailableStorage"));
        for (ResourceGroup added : AddedResources.table(state, cluster).groups()) {
            rows.add(group(
                    cluster,
                    added.name(),
                    added.owner(cluster, state.members(cluster)),
                    resources.groupState(added.name()).toString(),
                    DEFAULT_POLICY,
                    added.brokerType() ? GroupCmdlets.BROKER_TYPE : "Unknown"));
        }
        return rows;
    }

    static Row role(FabricState state, Cluster cluster, Vm vm) {
        Row row = group(
                cluster,
                vm.id().title(),
                vm.owner(),
                vm.role().toString(),
                vm.spec().policy(),
                MACHINE);
        return CommonProperties.ofRole(row.with("State", ClusterStates.ofGroup(vm.role())), state, cluster, vm);
    }

    static List<Row> groups(Call call, Cluster cluster) {
        ClusterAddressHealth.warnOfMissingFailover(call, cluster);
        List<Row> rows = builtInGroups(call.state(), cluster);
        named(call, cluster).forEach(vm -> rows.add(role(call.state(), cluster, vm)));
        List<String> owners = call.texts("InputObject");
        rows.removeIf(row -> !owners.isEmpty() && owners.stream().noneMatch(o -> o.equalsIgnoreCase(owner(row))));
        rows.removeIf(row -> call.has("VMId") && !MACHINE.equals(Cells.text(row.get("GroupType"))));
        rows.sort((one, other) -> one.name().compareToIgnoreCase(other.name()));
        return rows;
    }

    private static Row policy(Row row, RolePolicy policy, WindowsVersion version, RoleProperty.Of of) {
        for (RoleProperty property : RoleProperty.values()) {
            if (property.of() == of && property.existsOn(version)) {
                row.with(property.toString(), property.shown(policy.get(property)));
            }
        }
        return of == RoleProperty.Of.GROUP ? row.with("AntiAffinityClassNames", policy.antiAffinity()) : row;
    }

    private static String owner(Row row) {
        return Cells.text(row.get("OwnerNode"));
    }

    /// The core groups have fixed priorities (ledger `cluster.group-priority`).
    private static long priority(String type, RolePolicy policy) {
        return switch (type) {
            case "Cluster" -> 13_000;
            case "AvailableStorage" -> 1_000;
            default -> policy.priority();
        };
    }

    private static Row group(
            Cluster cluster, String name, @Nullable HostId owner, String state, RolePolicy policy, String type) {
        Row row = Row.of(Kind.GROUP)
                .with("Name", name)
                .with("OwnerNode", owner == null ? null : owner.name())
                .with("State", state)
                .with("Priority", priority(type, policy))
                .with("GroupType", type)
                .with("Cluster", cluster.id().name())
                .with("IsCoreGroup", type.equals("Cluster") || type.equals("AvailableStorage"));
        CommonProperties.identify(row, cluster)
                .with("PersistentState", state.equals("Offline") ? 0 : 1)
                .with("StatusInformation", 0L);
        return policy(row, policy, cluster.version(), RoleProperty.Of.GROUP);
    }

    static List<Row> resources(Call call, Cluster cluster) {
        ClusterAddressHealth.warnOfMissingFailover(call, cluster);
        List<String> owners = call.texts("InputObject");
        List<String> machines =
                VmNames.byId(call).stream().map(vm -> vm.id().name()).toList();
        return ClusterResources.of(call.state(), cluster).all().stream()
                .filter(resource -> !resource.isSharedVolume())
                .filter(resource -> owners.isEmpty() || owners.stream().anyMatch(owner -> isOf(resource, owner)))
                .filter(resource -> !call.has("VMId") || machines.contains(resource.group()))
                .map(resource -> row(resource, cluster))
                .toList();
    }

    private static boolean isOf(ClusterResource resource, String owner) {
        HostId node = resource.owner();
        return resource.group().equalsIgnoreCase(owner)
                || node != null && node.name().equalsIgnoreCase(owner);
    }

    static Row row(ClusterResource resource, Cluster cluster) {
        HostId node = resource.owner();
        String group = Optional.ofNullable(resource.vm())
                .map(owner -> owner.id().title())
                .orElse(resource.group());
        Row row = Row.of(Kind.RESOURCE)
                .with("Name", resource.name())
                .with("State", ClusterStates.ofResource(resource.state()))
                .with(
                        "OwnerGroup",
                        new Reference(Kind.GROUP, group, cluster.id().name()))
                .with("ResourceType", resource.type().toString())
                .with("OwnerNode", node == null ? null : node.name())
                .with("Cluster", cluster.id().name());
        CommonProperties.ofResource(row, cluster, resource);
        return policy(row, resource.policy(cluster), cluster.version(), RoleProperty.Of.RESOURCE);
    }

    static List<Row> volumes(Call call, Cluster cluster) {
        return call.state().volumes().stream()
                .filter(v -> v.isCsv() && cluster.id().equals(v.cluster()))
                .map(volume -> volume(call, cluster, volume))
                .filter(row -> !call.has("InputObject")
                        || call.texts("InputObject").stream().anyMatch(owner(row)::equalsIgnoreCase))
                .toList();
    }

    private static Row volume(Call call, Cluster cluster, Volume volume) {
        ClusterResource resource = ClusterResources.of(call.state(), cluster).disk(volume);
        HostId node = resource.owner();
        return Row.of(Kind.VOLUME)
                .known(volume.id().name())
                .with("Name", CsvNames.resourceName(volume))
                .with("State", ClusterStates.ofResource(resource.state()))
                .with("Node", node == null ? null : node.name())
                .with("OwnerNode", node == null ? null : node.name())
                .with("Size", volume.sizeBytes())
                .with("Id", CommonProperties.id(cluster, resource))
                .with("SharedVolumeInfo", List.of(SharedVolumeInfo.of(call.state(), volume)));
    }

    static List<Row> quorum(Call call, Cluster cluster) {
        Witness witness = cluster.quorum().witness();
        return List.of(Row.of(Kind.QUORUM)
                .with("Cluster", cluster.id().name())
                .with(
                        "QuorumResource",
                        witness == null
                                ? null
                                : new Reference(
                                        Kind.RESOURCE,
                                        ClusterResources.of(call.state(), cluster)
                                                .members(CoreGroup.CLUSTER.toString())
                                                .stream()
                                                .filter(resource -> resource.core() == CoreResource.WITNESS)
                                                .findFirst()
                                                .orElseThrow()
                                                .name(),
                                        cluster.id().name()))
                .with("QuorumType", cluster.quorum().diskOnly() ? "DiskOnly" : "Majority"));
    }

    /// Roles that are asked for by name. All of them when one is missing: the answer then says what there is.
    private static Collection<Vm> named(Call call, Cluster cluster) {
        if (call.has("VMId")) {
            return VmNames.byId(call).stream()
                    .filter(vm -> cluster.id().equals(vm.spec().cluster()))
                    .toList();
        }
        Set<Vm> found = new LinkedHashSet<>();
        for (String name : call.texts("Name")) {
            int before = found.size();
            call.state()
                    .vmsCalled(name)
                    .filter(vm -> cluster.id().equals(vm.spec().cluster()))
                    .forEach(found::add);
            if (found.size() == before) {
                return roles(call, cluster);
            }
        }
        return found.isEmpty() ? roles(call, cluster) : found;
    }

    private static List<Vm> roles(Call call, Cluster cluster) {
        return call.state().vms().stream()
                .filter(v -> cluster.id().equals(v.spec().cluster()))
                .toList();
    }
}
