package io.faultline.ui.result;

import io.faultline.fabric.HostId;
import io.faultline.fabric.VirtualDiskId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.network.VirtualSwitch;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmPort;
import io.faultline.ui.lab.words.Sites;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Describes the design of an environment. It leaves out the names that a learner chooses and the state of the moment,
/// so that equal designs have equal descriptions. Each method returns no line if there is nothing of its kind.
///
/// @param namesVms whether VMs are listed by name, or else counted
record DesignFacts(FabricState state, boolean namesVms) {

    /// Returns the VMs that are neither replicas nor test copies, by name.
    static List<Vm> primaryVms(FabricState state) {
        return state.vms().stream()
                .filter(vm -> !state.replicas().isTestVm(vm.id()))
                .filter(vm -> state.replicas().of(vm.id()).isEmpty()
                        || state.replicas().of(vm.id()).orElseThrow().isPrimary(vm.id()))
                .sorted(Comparator.comparing(vm -> vm.id().title()))
                .toList();
    }

    List<String> clusters() {
        return perCluster(cluster -> Plural.of(cluster.nodes().size(), "node") + ": " + nodes(cluster));
    }

    List<String> witnesses() {
        return perCluster(cluster -> prefix(cluster) + witness(cluster));
    }

    List<String> resiliencyPeriods() {
        return perCluster(cluster -> prefix(cluster)
                + cluster.settings().resiliency(cluster.version()).toSeconds() + " s");
    }

    List<String> storage() {
        return perVm(vm -> Optional.of(vm.spec().volumes().stream()
                .map(this::volume)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "))));
    }

    List<String> networking() {
        return perVm(vm -> Optional.of(connection(vm)));
    }

    List<String> placement() {
        return perVm(vm ->
                Optional.of("on " + host(vm.owner()) + (vm.isClustered() ? ", highly available" : ", not clustered")));
    }

    List<String> processorCompatibility() {
        return perVm(vm -> vm.spec().hardware().compatible() ? Optional.of("enabled") : Optional.empty());
    }

    List<String> replication() {
        if (state.replicas().current().isEmpty()) {
            return List.of();
        }
        return perVm(vm ->
                Optional.of(state.replicas().of(vm.id()).map(this::replication).orElse("not replicated")));
    }

    List<String> replicaNetworking() {
        return perVm(vm -> state.replicas().of(vm.id()).map(one -> connection(state.vm(one.replica()))));
    }

    private List<String> perCluster(Function<Cluster, String> describe) {
        return clustersWithNodes().stream().map(describe).sorted().toList();
    }

    private List<Cluster> clustersWithNodes() {
        return state.clusters().stream()
                .filter(cluster -> !cluster.nodes().isEmpty())
                .toList();
    }

    private String prefix(Cluster cluster) {
        return clustersWithNodes().size() > 1 ? nodes(cluster) + ": " : "";
    }

    private static String nodes(Cluster cluster) {
        return cluster.nodes().stream().map(HostId::name).sorted().collect(Collectors.joining(", "));
    }

    private static String witness(Cluster cluster) {
        Witness witness = cluster.quorum().witness();
        if (witness == null) {
            return "None";
        }
        return switch (witness.kind()) {
            case DISK -> "Disk witness";
            case FILE_SHARE -> "File share witness " + witness.name();
            case CLOUD -> "Cloud witness";
        };
    }

    /// Returns one line for all VMs that have the same description.
    private List<String> perVm(Function<Vm, Optional<String>> describe) {
        Map<String, List<String>> names = new TreeMap<>();
        for (Vm vm : primaryVms(state)) {
            describe.apply(vm)
                    .ifPresent(text -> names.computeIfAbsent(text, _ -> new ArrayList<>())
                            .add(vm.id().title()));
        }
        List<String> lines = new ArrayList<>();
        names.forEach((text, vms) ->
                lines.add((namesVms ? String.join(", ", vms) : Plural.of(vms.size(), "VM")) + ": " + text));
        return namesVms ? lines.stream().sorted().toList() : lines;
    }

    private String volume(VolumeId id) {
        Volume volume = state.volume(id);
        VirtualDiskId disk = volume.disk();
        if (disk != null) {
            return "Storage Spaces Direct, " + state.storage().disk(disk).resiliency();
        }
        if (volume.share()) {
            return "SMB file share";
        }
        if (volume.isCsv()) {
            return "Cluster Shared Volume on a SAN";
        }
        return volume.isOnSharedStorage() || volume.lun() != null ? "SAN disk" : "local disk";
    }

    private String connection(Vm vm) {
        int vlan = VmPort.of(vm).vlan();
        return state.host(vm.owner())
                .software()
                .hyperV()
                .findSwitch(vm.spec().hardware().virtualSwitch())
                .map(found -> virtualSwitch(found) + (vlan == 0 ? "" : ", VLAN " + vlan))
                .orElse("no virtual switch");
    }

    private static String virtualSwitch(VirtualSwitch found) {
        return switch (found.type()) {
            case EXTERNAL ->
                "external switch"
                        + (found.uplinks().isEmpty()
                                ? ""
                                : (found.isTeam() ? " on a team of " : " on ")
                                        + Plural.of(found.uplinks().size(), "adapter"));
            case INTERNAL -> "internal switch";
            case PRIVATE -> "private switch";
        };
    }

    private String replication(Replication replication) {
        long seconds = replication.settings().interval().toSeconds();
        return "to " + host(state.vm(replication.replica()).owner()) + " every "
                + (seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s") + ", "
                + switch (replication.settings().authentication()) {
                    case KERBEROS, EITHER -> "Kerberos (HTTP)";
                    case CERTIFICATE -> "certificate (HTTPS)";
                };
    }

    private String host(HostId id) {
        String site = Sites.name(state, state.host(id));
        return id.name() + (site == null ? "" : " (" + site + ")");
    }
}
