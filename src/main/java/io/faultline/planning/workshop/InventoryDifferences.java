package io.faultline.planning.workshop;

import io.faultline.advisor.Scenario;
import io.faultline.planning.environment.ListedVm;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What another import would change, with one line of text for each cluster, host or VM.
public record InventoryDifferences(
        List<String> infrastructure,
        List<String> added,
        List<String> removed,
        List<String> renamed,
        List<String> changed) {

    private static final String UNKNOWN = "unknown";

    public static InventoryDifferences of(InventoryReplacement replacement) {
        Function<ListedVm, Map<String, String>> before =
                properties(replacement.before().given());
        Function<ListedVm, Map<String, String>> after =
                properties(replacement.after().given());
        VmMatching vms = replacement.vms();
        List<String> renamed = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        for (VmMatching.Match match : vms.matches()) {
            Map<String, String> now = after.apply(match.after());
            if (!match.before().source().name().equals(match.after().source().name())) {
                renamed.add(match.before().name() + " → " + describe(match.after(), now));
            }
            compare(match.after().name(), before.apply(match.before()), now).ifPresent(changed::add);
        }
        return new InventoryDifferences(
                Stream.concat(clusters(replacement).stream(), hosts(replacement).stream())
                        .toList(),
                vms.added().stream()
                        .map(vm -> describe(vm, after.apply(vm)))
                        .sorted()
                        .toList(),
                vms.removed().stream()
                        .map(vm -> describe(vm, before.apply(vm)))
                        .sorted()
                        .toList(),
                renamed.stream().sorted().toList(),
                changed.stream().sorted().toList());
    }

    private static String describe(ListedVm vm, Map<String, String> properties) {
        return vm.name() + " (" + vm.cluster() + ", " + properties.get("tier") + ", " + properties.get("scope") + ")";
    }

    private static Optional<String> compare(String name, Map<String, String> before, Map<String, String> after) {
        return before.entrySet().stream()
                .filter(old -> !old.getValue().equals(after.get(old.getKey())))
                .map(old -> old.getKey() + " " + old.getValue() + " → " + after.get(old.getKey()))
                .reduce((first, second) -> first + "; " + second)
                .map(differences -> name + ": " + differences);
    }

    private static Function<ListedVm, Map<String, String>> properties(Scenario scenario) {
        Function<ListedVm, String> tiers = ListedVm.tiersIn(scenario);
        Predicate<ListedVm> excluded = ListedVm.outOfScopeIn(scenario);
        return vm -> {
            InventoryVm source = vm.source();
            InventoryVm.Settings settings = source.settings();
            Map<String, String> values = new LinkedHashMap<>();
            values.put("tier", tiers.apply(vm));
            values.put("scope", excluded.test(vm) ? "out of scope" : "in scope");
            values.put("cluster", vm.cluster());
            values.put("host", text(vm.host()));
            values.put("state", source.status().title());
            values.put("memory", size(source.memoryBytes()));
            values.put(
                    "Dynamic Memory",
                    Optional.ofNullable(source.dynamicMemory())
                            .map(memory -> size(memory.minimumBytes()) + " to " + size(memory.maximumBytes())
                                    + ", startup " + size(memory.startupBytes()))
                            .orElse("none"));
            values.put("vCPUs", text(source.processors()));
            Long disks = source.disks().provisionedBytes();
            values.put("disks", disks == null ? UNKNOWN : Units.storage(disks));
            values.put("volume", text(source.disks().volume()));
            values.put(
                    "peak write rate",
                    Optional.ofNullable(source.writeBytesPerSecond())
                            .map(rate -> Units.byteRate(rate.longValue()))
                            .orElse(UNKNOWN));
            values.put("operating system", text(source.operatingSystem()));
            values.put("clustered", text(settings.clustered()));
            values.put("priority", text(settings.priority()));
            values.put("processor compatibility", text(settings.processorCompatibility()));
            values.put("possible owners", settings.possibleOwners().toString());
            values.put("anti-affinity", settings.antiAffinityClasses().toString());
            values.put("Replica server", settings.replicaServer().isEmpty() ? "none" : settings.replicaServer());
            values.put("replication frequency in seconds", text(settings.replicationSeconds()));
            values.put(
                    "replication",
                    Optional.ofNullable(source.replication())
                            .map(status -> status.state() + ", " + status.health())
                            .orElse(UNKNOWN));
            return values;
        };
    }

    private static List<String> clusters(InventoryReplacement replacement) {
        List<String> lines = new ArrayList<>();
        List<String> added = new ArrayList<>(replacement.after().clusterNames());
        for (String old : replacement.before().clusterNames()) {
            String name = replacement.successorOf(old).orElse("");
            added.remove(name);
            if (name.isEmpty()) {
                lines.add("Cluster " + old + " is removed, with its answers, target and tier rules.");
            } else if (!name.equals(old)) {
                lines.add("Cluster " + name + " replaces " + old + " and keeps its answers.");
            }
        }
        added.forEach(name -> lines.add("Cluster " + name + " is added."));
        return lines;
    }

    private static List<String> hosts(InventoryReplacement replacement) {
        List<String> lines = new ArrayList<>();
        Map<String, Map<String, String>> remaining = hostProperties(replacement.after());
        hostProperties(replacement.before()).forEach((name, before) -> {
            Map<String, String> after = remaining.remove(name);
            if (after == null) {
                lines.add("Host " + name + " is removed.");
            } else {
                compare("Host " + name, before, after).ifPresent(lines::add);
            }
        });
        remaining.keySet().forEach(name -> lines.add("Host " + name + " is added."));
        return lines;
    }

    private static Map<String, Map<String, String>> hostProperties(WorkshopInputs inputs) {
        Map<String, Map<String, String>> hosts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (InventoryHost host : inputs.inventory().map(Inventory::hosts).orElse(List.of())) {
            hosts.put(
                    host.name(),
                    new TreeMap<>(Map.of("memory", size(host.memoryBytes()), "cores", text(host.cores()))));
        }
        return hosts;
    }

    private static String size(@Nullable Long bytes) {
        return bytes == null ? UNKNOWN : Units.size(bytes.longValue());
    }

    private static String text(@Nullable Object value) {
        return value == null || value.equals("") ? UNKNOWN : value.toString();
    }
}
