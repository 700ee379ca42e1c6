package io.faultline.planning.runbook;

import static io.faultline.advisor.ScenarioField.GUEST_BOOT;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Holdings;
import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.runbook.setup.ManualWork;
import io.faultline.source.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Writes a blueprint from delivered hardware and manual work, without the blueprint of the design or the runbook.
@NullMarked
final class CustomerEnvironment {
    private final DeliveredHardware hardware;
    private final BlueprintTree blueprint = new BlueprintTree();
    private final Map<String, BlueprintTree> uninstalled = new LinkedHashMap<>();
    private final Map<String, BlueprintTree> vms = new LinkedHashMap<>();
    private final List<Change> changes = new ArrayList<>();

    /// Starts with the VMs spread over the owned hosts.
    ///
    /// @param workload gives only the names, sizes and write rates of the VMs
    CustomerEnvironment(DeliveredHardware hardware, List<DesignVm> workload) {
        this.hardware = hardware;
        Holdings owned = hardware.owned();
        owned.get(WINDOWS).ifPresent(version -> blueprint.put("windows", version));
        blueprint.putList("sites", "Site1");
        blueprint.putList("witnessShares", RunbookNames.WITNESS_SHARE);
        blueprint.at("defaults").at("host").putList("switches", "LAN");
        for (String name : List.of("Network1", "Network2")) {
            blueprint
                    .at("networks")
                    .append()
                    .put("name", name)
                    .put("role", "both")
                    .put("speed", Quantity.printBits(hardware.networkBitsPerSecond()));
        }
        List<BlueprintTree> hosts = hardware.hosts(true);
        Stream.concat(hosts.stream().skip(hardware.ownedHosts()), hardware.hosts(false).stream())
                .forEach(host -> uninstalled.put(host.text("name"), host));
        boolean clustered = owned.get(ONE_CLUSTER).orElse(false);
        BlueprintTree present =
                clustered ? blueprint.at("cluster").put("name", "CLU1").at("nodes") : blueprint.at("hosts");
        present.items().addAll(hosts.subList(0, hardware.ownedHosts()));
        if (clustered) {
            addVolume(array("SAN"), "Volume1", 2 * owned.get(VM_STORAGE).orElseThrow());
        }
        for (DesignVm vm : workload) {
            BlueprintTree entry = blueprint
                    .at("vms")
                    .append()
                    .put("name", vm.name())
                    .put("memory", Quantity.print(vm.memoryBytes()))
                    .put("disk", Quantity.print(vm.diskBytes()))
                    .put("changeRate", Quantity.print(vm.writeBytesPerSecond()) + "/s")
                    .put("boot", Quantity.print(owned.get(GUEST_BOOT).orElseThrow()))
                    .put("switch", "LAN");
            if (hardware.ownedHosts() > 0) {
                String host = hosts.get(vms.size() % hardware.ownedHosts()).text("name");
                entry.put("on", host).put("volume", clustered ? "Volume1" : formerStorage(host));
            }
            vms.put(vm.name(), entry);
        }
    }

    void apply(ManualWork work) {
        switch (work) {
            case ManualWork.InstallHosts(var hosts) -> hosts.forEach(this::install);
            case ManualWork.ProvideVolumes(var volumes) -> provide(volumes);
            case ManualWork.JoinCluster(var cluster, var hosts) -> {
                List<BlueprintTree> nodes = blueprint.select("hosts").stream()
                        .filter(entry ->
                                hosts.stream().anyMatch(host -> host.name().equals(entry.text("name"))))
                        .toList();
                blueprint.removeNodes(nodes);
                blueprint.at("cluster").put("name", cluster).at("nodes").items().addAll(nodes);
            }
            case ManualWork.PlaceVms(var placed) -> placed.forEach(this::place);
            case ManualWork.ApplyChange(var change) -> changes.add(change);
        }
    }

    /// Returns the manual changes, on which only calculated verdicts depend in these cases.
    List<Change> manualChanges() {
        return changes;
    }

    Blueprint build() {
        assertThat(vms.values()).as("VMs on a host").allMatch(vm -> vm.has("on"));
        return Blueprint.read("customer.yaml", blueprint.toYaml());
    }

    private void install(Host host) {
        assertThat(uninstalled).as("delivered hosts").containsKey(host.id().name());
        BlueprintTree entry =
                Objects.requireNonNull(uninstalled.remove(host.id().name()));
        blueprint.at("hosts").items().add(entry.put("windows", host.windows()));
        if (!blueprint.has("windows")) {
            blueprint.put("windows", host.windows());
        }
        if (entry.text("site").equals("Site2") && !blueprint.has("lines")) {
            hardware.require(PurchaseKind.SECOND_SITE, false);
            hardware.require(PurchaseKind.SWITCH, false);
            blueprint.at("sites").append().setScalar("Site2");
            blueprint
                    .at("lines")
                    .append()
                    .put(
                            "speed",
                            Quantity.printBits(hardware.require(PurchaseKind.WAN_LINK, false)
                                    .sizes()
                                    .bitsPerSecond()))
                    .putItems("between", blueprint.select("sites"));
        }
    }

    private void provide(List<Volume> volumes) {
        if (volumes.getFirst().isCsv()) {
            assertThat(volumes.stream().mapToLong(Volume::sizeBytes).sum())
                    .as("LUNs")
                    .isLessThanOrEqualTo(hardware.sharedBytes());
            BlueprintTree array = array("New SAN").put("shared", "yes");
            volumes.forEach(volume -> addVolume(array, volume.id().name(), volume.sizeBytes()));
            return;
        }
        for (Volume volume : volumes) {
            String host = Objects.requireNonNull(volume.coordinator()).name();
            assertThat(hardware.localBytes(host)).as("storage of " + host).isPositive();
            addVolume(array("Disks of " + host).put("host", host), volume.id().name(), hardware.localBytes(host));
        }
    }

    /// A VM whose volume a script creates waits on its former storage.
    private void place(Vm vm) {
        String volume = vm.spec().volume().name();
        Objects.requireNonNull(vms.get(vm.id().name()))
                .put("on", vm.owner())
                .put(
                        "volume",
                        hasVolume(volume) ? volume : formerStorage(vm.owner().name()));
    }

    private String formerStorage(String host) {
        String name = "Former " + host;
        if (!hasVolume(name)) {
            addVolume(
                    array(name).put("host", host),
                    name,
                    hardware.owned().get(VM_STORAGE).orElseThrow());
        }
        return name;
    }

    private boolean hasVolume(String name) {
        return blueprint.select("storage.volumes.name").stream()
                .anyMatch(node -> node.scalar().equals(name));
    }

    private BlueprintTree array(String name) {
        return blueprint.at("storage").append().put("name", name);
    }

    private static void addVolume(BlueprintTree array, String name, long bytes) {
        array.at("volumes").append().put("name", name).put("size", Quantity.print(bytes));
    }
}
