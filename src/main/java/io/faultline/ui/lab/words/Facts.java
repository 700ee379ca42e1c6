package io.faultline.ui.lab.words;

import io.faultline.connectivity.CsvAccess;
import io.faultline.connectivity.CsvState;
import io.faultline.copying.GuestMemory;
import io.faultline.fabric.DrainStatus;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.HostFirewall;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.kernel.SimTime;
import io.faultline.precondition.ClusterDomains;
import io.faultline.precondition.MigrationLogon;
import io.faultline.precondition.VolumeSpace;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.fabric.text.SwitchDescriptions;
import io.faultline.units.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Properties of a thing in the words of Failover Cluster Manager and Hyper-V Manager.
public final class Facts {
    private Facts() {}

    public static SequencedMap<String, String> of(FabricState state, Host host) {
        SequencedMap<String, String> facts = new LinkedHashMap<>();
        Node node = host.node();
        if (node != null) {
            facts.put("Assigned vote", Integer.toString(node.weight()));
            if (node.drain().status() != DrainStatus.NOT_INITIATED) {
                facts.put("Drain status", node.drain().status().toString());
            }
        } else {
            facts.put("Cluster", "none, standalone");
        }
        Cluster cluster = node == null ? null : state.cluster(node.cluster());
        facts.put(
                "Windows Server",
                host.windows()
                        + (cluster == null || cluster.version() == host.windows()
                                ? ""
                                : ", cluster functional level " + cluster.version()));
        String site = Sites.name(state, host);
        if (site != null) {
            facts.put("Site", site);
        }
        List<String> around = cluster == null ? List.of() : ClusterDomains.around(state, cluster, host.id());
        if (!around.isEmpty() && !around.equals(List.of(host.site().name()))) {
            facts.put("Fault domain", String.join(", ", around));
        }
        facts.put("Roles", Integer.toString(state.vmsOn(host.id()).size()));
        facts.put(
                "Memory",
                Units.size(state.memoryUsed(host.id())) + " of " + Units.size(host.memoryBytes()) + " assigned");
        facts.put(
                "Processor",
                host.cpu().vendor() + " " + host.cpu().words() + ", "
                        + host.cpu().cores() + " cores");
        List<String> nics = host.nics().stream()
                .map(nic -> nic.network().name() + " " + Amounts.speed(nic.bytesPerSecond()))
                .toList();
        facts.put("Networks", nics.isEmpty() ? "none" : String.join(", ", nics));
        if (!host.software().hyperV().switches().isEmpty()) {
            facts.put("Virtual switches", SwitchDescriptions.switchesOf(state, host));
        }
        if (!new HostFirewall(state, host.id()).allowsMigration()) {
            facts.put("Firewall", "blocks live migration, TCP 6600");
        }
        facts.putAll(LogonFacts.of(state, host));
        if (host.software().failsNext()) {
            facts.put("Next update", "will fail to install");
        }
        if (host.updates() > 0) {
            facts.put("Updates", host.updates() + " installed");
        }
        return facts;
    }

    public static SequencedMap<String, String> of(FabricState state, Vm vm, SimTime now) {
        VmSpec spec = vm.spec();
        SequencedMap<String, String> facts = new LinkedHashMap<>();
        facts.put("Owner node", vm.owner().name());
        if (vm.canBeSaved()) {
            facts.put("Uptime", Moments.length(vm.upMicros(now)));
        }
        if (vm.isRunning()) {
            facts.put("Heartbeat", vm.heartbeatOk() ? "OK" : "No contact");
        }
        facts.putAll(ReplicaFacts.of(state, vm.id(), now));
        GuestMemory memory = state.memory(vm.id());
        facts.put("Assigned memory", Units.size(memory.bytes()));
        if (vm.isRunning()) {
            facts.put(
                    "Memory writes",
                    Units.byteRate(memory.dirtyBytesPerSecond()) + " to a working set of "
                            + Units.size(memory.workingSetBytes()));
        }
        if (vm.isClustered()) {
            facts.put("Priority", priority(spec.policy().priority()));
            facts.put("Possible owners", names(spec.policy().possibleOwners(), "all nodes"));
            if (!spec.policy().configurationOwners().isEmpty()) {
                facts.put("Possible owners (configuration)", names(spec.policy().configurationOwners(), ""));
            }
            facts.put("Preferred owners", names(spec.policy().preferredOwners(), "none"));
            facts.putAll(RoleFacts.of(state, vm));
        }
        facts.putAll(HardwareFacts.of(vm));
        facts.put(
                "Storage",
                String.join(", ", spec.volumes().stream().map(Object::toString).toList()) + ", "
                        + Units.size(spec.disks().taken()));
        state.maintenance()
                .move(vm.id())
                .ifPresent(move -> facts.put("Moving to", move.to() + "; new writes are mirrored"));
        Volume volume = state.volume(spec.volume());
        if (volume.isCsv()) {
            facts.put("Storage I/O", path(state, volume, vm));
            facts.put(
                    "Critical error action",
                    spec.disks().action() + ", " + spec.disks().patience().toMinutes() + " min");
        }
        return facts;
    }

    public static SequencedMap<String, String> of(FabricState state, Volume volume) {
        SequencedMap<String, String> facts = new LinkedHashMap<>();
        HostId coordinator = ClusterStatus.owner(state, volume);
        facts.put("Owner node", coordinator == null ? "none" : coordinator.name());
        facts.put(
                volume.share() ? "Share" : "Disk",
                volume.share() ? MigrationLogon.path(volume) : volume.storage() + ", " + volume.fileSystem());
        VolumeTroubles.access(state, volume).forEach((node, mode) -> facts.put("From " + node, mode));
        double used = VolumeSpace.diskFiles(state, volume.id());
        facts.put("Capacity", Amounts.used(used, volume.sizeBytes()));
        facts.put("Throughput", Units.byteRate(volume.bytesPerSecond()) + " maximum");
        long disks =
                state.vms().stream().filter(vm -> vm.spec().uses(volume.id())).count();
        facts.put("Virtual disks", Long.toString(disks));
        return facts;
    }

    private static String path(FabricState state, Volume volume, Vm vm) {
        CsvState mode = CsvAccess.of(state, volume, vm.owner()).state();
        String through = mode.isRedirected() && !vm.owner().equals(volume.coordinator())
                ? " through " + volume.coordinator()
                : "";
        return Units.byteRate(spec(vm)) + through + ", " + mode;
    }

    private static double spec(Vm vm) {
        return vm.spec().disks().ioBytesPerSecond();
    }

    public static String priority(int priority) {
        return switch (priority) {
            case VmSpec.HIGH -> "High";
            case VmSpec.MEDIUM -> "Medium";
            case VmSpec.LOW -> "Low";
            case VmSpec.NO_AUTO_START -> "No Auto Start";
            default -> Integer.toString(priority);
        };
    }

    private static String names(List<HostId> hosts, String none) {
        return hosts.isEmpty()
                ? none
                : String.join(", ", hosts.stream().map(HostId::name).toList());
    }
}
