package io.faultline.planning.environment;

import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.ClusterMembers.NamedVm;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryVm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/// Another cluster of the inventory that serves as the second site.
///
/// @param environment its own current state
/// @param values      the scenario values that describe it as a second site
record RecoverySite(ClusterMembers members, Environment environment, Holdings values) {

    /// Without a key, the collector renumbers the names in each anonymized file.
    private static final Pattern NUMBERED = Pattern.compile("Host\\d{3,}");

    /// Returns whether the names in a VM's row mean the same in another file.
    static boolean hasStableNames(InventoryVm vm) {
        return !vm.id().isEmpty()
                || !NUMBERED.matcher(vm.settings().replicaServer()).matches();
    }

    static RecoverySite of(
            Inventory inventory,
            ClusterMembers members,
            boolean includePoweredOff,
            UniqueNames computers,
            ProductLimits limits,
            ImportRemarks remarks) {
        var names = new EnvironmentBuilder.NameSpaces(computers, UniqueNames.ofLabels("Volume"));
        var noAnswers = new Scenario("", Map.of(), Holdings.UNKNOWN, List.of());
        Environment environment = new EnvironmentBuilder(inventory, members, noAnswers, names, limits)
                .build(includePoweredOff, Optional.empty());
        Holdings own = environment.scenario().have();
        Holdings values = Holdings.UNKNOWN
                .with(SECOND_SITE, true)
                .with(SECOND_SITE_HOSTS, environment.hosts().size())
                .with(SECOND_SITE_HOST_MEMORY, InventoryScenario.meanMemory(environment.hosts()))
                .with(SECOND_SITE_HOST_CORES, own.answer(HOST_CORES))
                .with(SECOND_SITE_WINDOWS, own.answer(WINDOWS));
        Optional<Long> capacity = new StorageResolver(inventory, members, remarks).capacity();
        if (capacity.isPresent() && (environment.vms().isEmpty() || own.has(VM_STORAGE))) {
            long used =
                    own.get(VM_STORAGE).orElse(environment.current().layout().stoppedDiskBytes());
            // The rules read zero as not specified.
            values = values.with(SECOND_SITE_STORAGE, Math.max(1L << 20, capacity.get() - used));
        }
        remarks.assume(members.title() + " is taken to be at a second site. Its own VMs keep running after a failover. "
                + "Its storage capacity is calculated, and failures of its storage are not simulated.");
        return new RecoverySite(members, environment, values);
    }

    /// Returns the other cluster that has the most replicas of a cluster's VMs.
    static Optional<ClusterMembers> find(ClusterMembers primary, List<ClusterMembers> all) {
        List<InventoryVm> replicated = primary.vms().stream()
                .map(NamedVm::source)
                .filter(vm -> vm.status() != InventoryVm.Status.REPLICA
                        && !vm.settings().replicaServer().isEmpty())
                .filter(RecoverySite::hasStableNames)
                .toList();
        Optional<ClusterMembers> best = Optional.empty();
        long most = 0;
        for (ClusterMembers other : replicated.isEmpty() ? List.<ClusterMembers>of() : all) {
            Function<InventoryVm, Optional<InventoryVm>> replicas = replicasIn(other);
            ToIntFunction<String> hosts = other.hostIndex();
            long count = replicated.stream()
                    .filter(vm -> replicas.apply(vm).isPresent()
                            || hosts.applyAsInt(vm.settings().replicaServer()) >= 0)
                    .count();
            if (count > most && !other.hosts().isEmpty() && !other.title().equals(primary.title())) {
                best = Optional.of(other);
                most = count;
            }
        }
        return best;
    }

    /// Returns a function that finds the replica of a VM by its ID, or by its name if either has no ID.
    static Function<InventoryVm, Optional<InventoryVm>> replicasIn(ClusterMembers cluster) {
        Map<String, InventoryVm> byId = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, InventoryVm> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        cluster.vms().stream()
                .map(NamedVm::source)
                .filter(vm -> vm.status() == InventoryVm.Status.REPLICA)
                .forEach(vm -> {
                    byId.putIfAbsent(vm.id(), vm);
                    byName.putIfAbsent(vm.name(), vm);
                });
        byId.remove("");
        return vm -> Optional.ofNullable(byId.get(vm.id()))
                .or(() -> Optional.ofNullable(byName.get(vm.name()))
                        .filter(replica -> vm.id().isEmpty() || replica.id().isEmpty()));
    }

    List<ActualVm> residents(int host) {
        return environment.vms().stream()
                .filter(vm -> vm.host() == host && vm.running())
                .map(vm -> new ActualVm(
                        vm.name(),
                        0,
                        host,
                        vm.memoryBytes(),
                        vm.diskBytes(),
                        vm.writeBytesPerSecond(),
                        List.of(),
                        vm.settings()))
                .toList();
    }
}
