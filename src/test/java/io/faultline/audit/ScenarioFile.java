package io.faultline.audit;

import io.faultline.audit.Customer.Group;
import io.faultline.audit.Customer.Source;
import io.faultline.audit.Customer.Vm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Writes the scenario file of a customer. It leaves out what the inventory states.
record ScenarioFile(Customer customer) {
    private static final Set<String> LISTED_FIGURES =
            Set.of("vmCount", "vms", "vmMemory", "memory", "vcpus", "vmStorage", "storage", "largestVm", "largestDisk");
    private static final Set<String> LISTED_HARDWARE =
            Set.of("have.hosts", "have.hostMemory", "have.hostCores", "have.hostSockets", "have.processors");

    String text() {
        Map<String, String> values = new LinkedHashMap<>(customer.values());
        values.keySet().removeIf(path -> customer.source().listsHosts() && LISTED_HARDWARE.contains(path));
        figures(customer.totals(), _ -> true).forEach((key, value) -> values.put("have." + key, value));
        StringBuilder text = new StringBuilder("format: faultline/scenario/1\n");
        nest(values).forEach((key, value) -> text.append(key + ": " + value + "\n"));
        text.append(customer.groups().isEmpty() ? "" : "workloads:\n");
        customer.groups().forEach(group -> text.append("  - " + flow(nest(group(group))) + "\n"));
        return text.toString();
    }

    private Map<String, String> group(Group group) {
        Predicate<Vm> members = vm -> vm.group().equals(group.name());
        Map<String, String> values = new LinkedHashMap<>(Map.of("name", group.name()));
        values.putAll(figures(group.stated(), members));
        values.putAll(group.values());
        if (customer.source() != Source.TOTALS) {
            values.put(
                    "match",
                    customer.vms().stream()
                            .filter(members)
                            .map(Vm::name)
                            .toList()
                            .toString());
        }
        return values;
    }

    private Map<String, String> figures(Set<String> keys, Predicate<Vm> selected) {
        List<Vm> vms = customer.vms().stream().filter(selected).toList();
        Map<String, String> figures = new LinkedHashMap<>();
        keys.stream()
                .sorted()
                .filter(key -> customer.source() == Source.TOTALS || !LISTED_FIGURES.contains(key))
                .forEach(key -> figures.put(key, figure(key, vms)));
        return figures;
    }

    private String figure(String key, List<Vm> vms) {
        var memory = vms.stream().mapToLong(Vm::memoryMb).summaryStatistics();
        var disks = vms.stream().mapToLong(Vm::diskGb).summaryStatistics();
        long average = vms.stream().mapToLong(Vm::averageKb).sum();
        return switch (key) {
            case "vmCount", "vms" -> String.valueOf(vms.size());
            case "vmMemory", "memory" -> memory.getSum() + "MB";
            case "largestVm" -> memory.getMax() + "MB";
            case "vcpus" -> String.valueOf(vms.stream().mapToLong(Vm::vcpus).sum());
            case "peakCpuCores" -> String.valueOf(customer.busyCores());
            case "vmStorage", "storage", "usableCapacity" -> disks.getSum() + "GB";
            case "largestDisk" -> disks.getMax() + "GB";
            case "averageWrites" -> average + "KB/s";
            case "writes" -> average * customer.peakFactor() + "KB/s";
            default -> throw new IllegalArgumentException("No figure has the key " + key);
        };
    }

    /// Turns `have.hosts` and `have.witness` into one entry `have`.
    private static Map<String, String> nest(Map<String, String> byPath) {
        Map<String, String> result = new LinkedHashMap<>();
        Map<String, Map<String, String>> sections = new LinkedHashMap<>();
        byPath.forEach((path, value) -> {
            int dot = path.indexOf('.');
            if (dot < 0) {
                result.put(path, value);
            } else {
                sections.computeIfAbsent(path.substring(0, dot), _ -> new LinkedHashMap<>())
                        .put(path.substring(dot + 1), value);
            }
        });
        sections.forEach((key, section) -> result.put(key, flow(nest(section))));
        return result;
    }

    private static String flow(Map<String, String> entries) {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining(", ", "{ ", " }"));
    }
}
