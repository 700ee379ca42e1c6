package io.faultline.planning.inventory.reader.collector;

import io.faultline.advisor.ScenarioField;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.ClusterProperty;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryVm;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Derives the settings and scenario values of the cluster, or of the standalone hosts, in a collector file.
final class CollectedSettings {

    private static final String RESILIENCY_PERIOD = "ResiliencyDefaultPeriod";

    // The Role of a cluster network.
    private static final int CLUSTER_ONLY = 1;
    private static final int CLUSTER_AND_CLIENT = 3;

    private final List<CollectedObject> hosts;
    private final Consumer<String> note;
    private final CollectedValues values;

    CollectedSettings(List<CollectedObject> hosts, Consumer<String> note) {
        this.hosts = hosts;
        this.note = note;
        values = new CollectedValues(note);
    }

    InventoryCluster read(
            Optional<CollectedObject> cluster, String name, CollectedStorage storage, List<InventoryVm> vms) {
        readWindows();
        readMigration();
        readVms(vms, cluster.isPresent());
        storage.addTo(values);
        Map<String, Integer> settings = new TreeMap<>();
        cluster.ifPresent(one -> {
            values.set(ScenarioField.ONE_CLUSTER, true);
            readWitness(one.text("witness"));
            readNetworks(one.objects("networks"), storage.isPooled());
            one.object("settings").ifPresent(properties -> settings.putAll(numbers(properties)));
        });
        values.setIfKnown(
                ScenarioField.RESILIENCY_PERIOD,
                Optional.ofNullable(settings.remove(RESILIENCY_PERIOD)).map(Duration::ofSeconds));
        return new InventoryCluster(
                name,
                values.holdings(),
                storage.isPooled(),
                settings,
                cluster.map(one -> one.text("preferredSite")).orElse(""));
    }

    private static Map<String, Integer> numbers(CollectedObject properties) {
        Map<String, Integer> numbers = new TreeMap<>();
        for (ClusterProperty property : ClusterProperty.values()) {
            properties
                    .integer(property.toString(), property.least(), property.most())
                    .ifPresent(value -> numbers.put(property.toString(), value));
        }
        return numbers;
    }

    private void readWindows() {
        NavigableSet<Integer> builds = new TreeSet<>();
        hosts.forEach(host -> host.integer("build", WindowsVersion.WS2012.build(), Integer.MAX_VALUE)
                .ifPresent(builds::add));
        if (!builds.isEmpty()) {
            WindowsVersion version = Stream.of(WindowsVersion.values())
                    .filter(one -> one.build() <= builds.first())
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            values.set(ScenarioField.WINDOWS, version);
            if (!builds.equals(Set.of(version.build()))) {
                note.accept("The hosts run the Windows builds " + builds + ". All are simulated as Windows Server "
                        + version + ".");
            }
        }
        values.setIfAll(ScenarioField.DATACENTER_EDITION, hosts, host -> isDatacenter(host.text("operatingSystem")));
        values.setIfAll(ScenarioField.DOMAIN, hosts, host -> host.flag("domainJoined"));
    }

    private static Optional<Boolean> isDatacenter(String caption) {
        return caption.contains("Datacenter")
                ? Optional.of(true)
                : Optional.of(false).filter(_ -> caption.contains("Standard") || caption.contains("Hyper-V Server"));
    }

    private void readMigration() {
        readCommon(ScenarioField.AUTHENTICATION, "migrationAuthentication");
        readCommon(ScenarioField.PERFORMANCE_OPTION, "migrationPerformance");
        values.setIfAll(ScenarioField.RDMA, hosts, host -> host.flag("rdma"));
        hosts.stream()
                .flatMap(host -> host.positive("fastestAdapterBitsPerSecond").stream())
                .min(Comparator.naturalOrder())
                .ifPresent(speed -> values.set(ScenarioField.STORAGE_NETWORK, speed));
    }

    /// Sets a choice on which all hosts that answered agree.
    private <T> void readCommon(ScenarioField<T> field, String key) {
        List<String> answers = hosts.stream()
                .map(host -> host.text(key))
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
        Optional<T> common = field.type().choices().stream()
                .filter(choice -> answers.equals(List.of(String.valueOf(choice))))
                .findFirst();
        values.setIfKnown(field, common);
        if (common.isEmpty() && !answers.isEmpty()) {
            note.accept(field.label() + " is unknown, because the hosts report " + String.join(" and ", answers) + ".");
        }
    }

    private void readVms(List<InventoryVm> vms, boolean clustered) {
        if (clustered
                && vms.stream()
                        .anyMatch(vm -> !vm.settings().antiAffinityClasses().isEmpty())) {
            values.set(ScenarioField.MACHINES_APART, true);
        }
        List<Integer> frequencies = vms.stream()
                .flatMap(vm -> Stream.ofNullable(vm.settings().replicationSeconds()))
                .distinct()
                .toList();
        if (frequencies.size() == 1) {
            values.set(ScenarioField.REPLICATION_FREQUENCY, Duration.ofSeconds(frequencies.getFirst()));
        }
    }

    /// @param type the resource type of the witness, `None`, or empty if the query failed
    private void readWitness(String type) {
        if (type.isEmpty()) {
            return;
        }
        values.set(ScenarioField.WITNESS, !type.equals("None"));
        Optional<Witness.Kind> kind = Stream.of(Witness.Kind.values())
                .filter(one -> one.toString().equalsIgnoreCase(type))
                .findFirst();
        values.setIfKnown(ScenarioField.WITNESS_KIND, kind);
        if (kind.isEmpty() && !type.equals("None")) {
            note.accept("The witness type " + type + " is not recognized.");
        }
    }

    private void readNetworks(List<CollectedObject> networks, boolean pooled) {
        List<CollectedObject> used =
                networks.stream().filter(network -> role(network) > 0).toList();
        if (used.isEmpty()) {
            return;
        }
        values.set(ScenarioField.CLUSTER_NETWORKS, used.size());
        if (used.stream().anyMatch(network -> network.flag("liveMigration").isEmpty())) {
            return;
        }
        Map<Boolean, List<Integer>> roles = used.stream()
                .collect(Collectors.partitioningBy(
                        network -> network.flag("liveMigration").orElse(false),
                        Collectors.mapping(CollectedSettings::role, Collectors.toList())));
        List<Integer> migration = roles.getOrDefault(true, List.of());
        List<Integer> others = roles.getOrDefault(false, List.of());
        // Storage Spaces Direct sends its traffic over the cluster-only networks, so it needs one of its own.
        values.set(
                ScenarioField.OWN_MIGRATION_NETWORK,
                !migration.isEmpty()
                        && !migration.contains(CLUSTER_AND_CLIENT)
                        && (pooled ? others.contains(CLUSTER_ONLY) : !others.isEmpty()));
    }

    private static int role(CollectedObject network) {
        return network.integer("role", 0, CLUSTER_AND_CLIENT).orElse(0);
    }
}
