package io.faultline.ui.lab.map;

import static io.faultline.ui.lab.map.ListCell.figure;
import static io.faultline.ui.lab.map.ListCell.state;
import static io.faultline.ui.lab.map.ListCell.text;

import io.faultline.connectivity.CsvState;
import io.faultline.connectivity.MigrationNetworks;
import io.faultline.connectivity.NetworkRole;
import io.faultline.connectivity.StorageAccess;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.RoleState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmPort;
import io.faultline.precondition.DiskPreconditions;
import io.faultline.precondition.VolumeSpace;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.migration.MigrationViews;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.words.BrokerFacts;
import io.faultline.ui.lab.words.ClusterStatus;
import io.faultline.ui.lab.words.Facts;
import io.faultline.ui.lab.words.ReplicaWords;
import io.faultline.ui.lab.words.Sites;
import io.faultline.ui.lab.words.States;
import io.faultline.ui.lab.words.Things;
import io.faultline.ui.lab.words.VolumeTroubles;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the pages of the list twin say, in the columns of Failover Cluster Manager.
public final class ListRows {

    private static final ListColumn INFORMATION = new ListColumn("Information", 92, 4);

    private ListRows() {}

    static List<ListColumn> roleColumns() {
        return List.of(
                ListColumn.atLeast("Name", 84),
                ListColumn.atLeast("Status", 120),
                ListColumn.atLeast("Owner Node", 76),
                ListColumn.fixed("Priority", 80),
                ListColumn.fixed("Memory", 76),
                INFORMATION);
    }

    /// Columns for long names, in which what changes during a failover stays in view.
    static List<ListColumn> largeRoleColumns() {
        return List.of(
                new ListColumn("Name", 144, 2),
                ListColumn.fixed("Status", 122),
                ListColumn.fixed("Owner Node", 126),
                new ListColumn("Information", 150, 1),
                ListColumn.fixed("Memory", 76),
                ListColumn.fixed("Priority", 84));
    }

    static List<ListRow> largeRoles(Glance glance, VmFilter filter, Map<VmId, String> returns) {
        FabricState state = glance.view().state();
        Stream<ListRow> vms = filter.select(state).stream()
                .map(vm -> ListRow.of(
                        Things.vm(vm.id().name()),
                        text(vm.id().title()),
                        state(States.belief(state, vm)),
                        text(vm.owner().name()),
                        text(
                                returns.containsKey(vm.id())
                                        ? "Expected at " + returns.get(vm.id())
                                        : information(glance, vm)),
                        figure(Units.size(vm.spec().memory().bytes())),
                        text(priority(vm))));
        return Stream.concat(vms, brokers(state, filter, true)).toList();
    }

    /// Returns the rows of the Hyper-V Replica Brokers, unless the user is searching for VMs.
    private static Stream<ListRow> brokers(FabricState state, VmFilter filter, boolean large) {
        if (!filter.equals(VmFilter.NONE)) {
            return Stream.empty();
        }
        ListCell type = text(BrokerFacts.ROLE_TYPE);
        ListCell priority = text("Medium"); // the default, which the simulator cannot change for this role
        return BrokerFacts.roles(state)
                .map(broker -> new ListRow(
                        "broker " + broker.cluster(),
                        Optional.of(Things.broker(broker.name())),
                        List.of(
                                text(broker.name()),
                                state(BrokerFacts.status(state, broker)),
                                text(BrokerFacts.owner(state, broker)),
                                large ? type : priority,
                                figure(""),
                                large ? priority : type)));
    }

    private static String priority(Vm vm) {
        return vm.isClustered() ? Facts.priority(vm.spec().policy().priority()) : "not clustered";
    }

    static List<ListRow> roles(Glance glance) {
        return roles(glance, VmFilter.NONE);
    }

    static List<ListRow> roles(Glance glance, VmFilter filter) {
        FabricState state = glance.view().state();
        List<ListRow> rows = new ArrayList<>();
        for (Vm vm : filter.select(state)) {
            rows.add(ListRow.of(
                    Things.vm(vm.id().name()),
                    text(vm.id().title()),
                    state(States.belief(state, vm)),
                    text(vm.owner().name()),
                    text(priority(vm)),
                    figure(Units.size(vm.spec().memory().bytes())),
                    text(information(glance, vm))));
        }
        brokers(state, filter, false).forEach(rows::add);
        return rows;
    }

    private static String information(Glance glance, Vm vm) {
        FabricState state = glance.view().state();
        return state.migrationOf(vm.id())
                .map(move -> "To " + move.to() + ": " + phase(glance, move))
                .orElseGet(() -> {
                    if (vm.isStalled()) {
                        return "Paused-Critical: "
                                + VolumeSpace.findFull(state, vm)
                                        .map(full -> full.id() + " is full")
                                        .orElseGet(() -> StorageAccess.findUnavailable(state, vm, vm.owner())
                                                        .map(Volume::id)
                                                        .orElse(vm.spec().volume())
                                                + " is unavailable");
                    }
                    if (vm.isPaused()) {
                        return "The guest OS is paused";
                    }
                    if (vm.role() == RoleState.UNMONITORED) {
                        return vm.owner() + " is unreachable; the cluster is waiting for it to rejoin";
                    }
                    if (vm.role() == RoleState.FAILED) {
                        return "No node can host this VM";
                    }
                    if (VmPort.isCutOff(vm)) {
                        return "The VM is running, but cannot reach the physical network";
                    }
                    if (vm.isRunning() && !vm.heartbeatOk()) {
                        return vm.bootFailed()
                                ? "No boot device: attach a disk and reset the VM"
                                : "The guest OS is starting";
                    }
                    HostId home = vm.drainedFrom();
                    return home == null ? ReplicaWords.kind(state, vm.id()).orElse("") : "Drained from " + home;
                });
    }

    private static String phase(Glance glance, io.faultline.fabric.migration.Migration move) {
        return MigrationViews.of(glance.view(), move).text();
    }

    static List<ListColumn> nodeColumns(boolean large) {
        return List.of(
                ListColumn.atLeast("Name", large ? 126 : 64),
                ListColumn.atLeast("Status", 112),
                ListColumn.fixed("Assigned Vote", 74),
                ListColumn.fixed("Current Vote", 66),
                ListColumn.fixed("Roles", 52),
                ListColumn.atLeast("Memory", large ? 150 : 68),
                INFORMATION);
    }

    static List<ListRow> nodes(Glance glance) {
        FabricState state = glance.view().state();
        SortedMap<String, String> parts = Parts.names(state);
        List<ListRow> rows = new ArrayList<>();
        for (Host host : state.hosts()) {
            Node node = host.node();
            StateView is = States.truth(host);
            rows.add(ListRow.of(
                    Things.host(host.id().name()),
                    text(host.id().name()),
                    state(States.belief(host)),
                    figure(node == null ? "none" : Integer.toString(node.weight())),
                    figure(node == null ? "none" : Integer.toString(node.vote())),
                    figure(Integer.toString(state.vmsOn(host.id()).size())),
                    figure(of(Units.size(state.memoryUsed(host.id())), Units.size(host.memoryBytes()))),
                    text(information(
                            Sites.place(state, host), parts.get(host.id().name()), is))));
        }
        return rows;
    }

    /// "28 of 96 GB": a unit that both share is said once.
    private static String of(String part, String whole) {
        String unit = whole.substring(whole.indexOf(' '));
        return (part.endsWith(unit) ? part.substring(0, part.length() - unit.length()) : part) + " of " + whole;
    }

    private static String information(@Nullable String site, @Nullable String part, @Nullable StateView truth) {
        List<String> said = new ArrayList<>();
        if (site != null) {
            said.add("In " + site);
        }
        if (part != null) {
            said.add(part);
        }
        if (truth != null) {
            said.add("Actual state: " + truth.word());
        }
        return String.join(". ", said);
    }

    static List<ListColumn> diskColumns(boolean large) {
        return List.of(
                ListColumn.atLeast("Name", large ? 170 : 76),
                ListColumn.atLeast("Status", 92),
                ListColumn.atLeast("Assigned To", 96),
                ListColumn.atLeast("Owner Node", large ? 126 : 76),
                ListColumn.fixed("Disk", 76),
                INFORMATION);
    }

    static List<ListRow> disks(Glance glance) {
        FabricState state = glance.view().state();
        List<ListRow> rows = new ArrayList<>();
        for (Volume volume : state.volumes()) {
            HostId owner = ClusterStatus.owner(state, volume);
            double used = VolumeSpace.diskFiles(state, volume.id());
            rows.add(ListRow.of(
                    Things.volume(volume.id().name()),
                    text(volume.id().name()),
                    state(States.of(state, volume)),
                    text(assigned(state, volume)),
                    text(owner == null ? "" : owner.name()),
                    text(volume.storage()),
                    text(Amounts.used(used, volume.sizeBytes()) + redirected(state, volume))));
        }
        return rows;
    }

    private static String assigned(FabricState state, Volume volume) {
        if (volume.cluster() == null) {
            return volume.isOnSharedStorage() ? "Not in a cluster" : "Local disk";
        }
        if (volume.isCsv()) {
            return "Cluster Shared Volume";
        }
        return DiskPreconditions.isWitness(state.cluster(volume.cluster()), volume)
                ? "Disk witness"
                : DiskPreconditions.isUsed(state, volume) ? "VMs (single owner)" : "Available Storage";
    }

    /// Nodes that do not read and write directly, each with its mode.
    private static String redirected(FabricState state, Volume volume) {
        List<String> words = new ArrayList<>();
        VolumeTroubles.access(state, volume).forEach((node, mode) -> {
            if (!mode.equals(CsvState.DIRECT.toString())) {
                words.add(node + " " + mode);
            }
        });
        return words.isEmpty() ? "" : "; " + String.join("; ", words);
    }

    static List<ListColumn> networkColumns() {
        return List.of(
                ListColumn.fixed("Name", 128),
                ListColumn.fixed("Status", 112),
                ListColumn.fixed("Cluster Use", 132),
                ListColumn.fixed("Live Migration", 112),
                ListColumn.wide("Information"));
    }

    static List<ListRow> networks(Glance glance) {
        FabricState state = glance.view().state();
        List<ListRow> rows = new ArrayList<>();
        for (Network network : state.networks()) {
            long silent = state.hosts().stream()
                    .filter(host -> host.nicOn(network.id()).isPresent() && !host.isRunning())
                    .count();
            rows.add(ListRow.of(
                    network.id().name(),
                    text(network.clusterName()),
                    state(ClusterStatus.of(state, network)),
                    text(NetworkRole.of(state, network).label()),
                    text(MigrationNetworks.isUsed(state, network) ? "Yes" : "No"),
                    text(network.subnet()
                            + (silent == 0
                                    ? ""
                                    : ", " + silent
                                            + (silent == 1 ? " host is unreachable" : " hosts are unreachable")))));
        }
        return rows;
    }
}
