package io.faultline.planning.workshop;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.Environment.OmittedVm;
import io.faultline.planning.environment.EnvironmentHost;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The totals and hosts that a workshop takes from its inventory, as text.
public final class ImportTotals {

    private static final String UNKNOWN = "Unknown";

    private ImportTotals() {}

    /// Returns each total by its label, in the order to show.
    public static Map<String, String> of(Environment environment) {
        Holdings have = environment.scenario().have();
        List<EnvironmentHost> hosts = environment.hosts();
        boolean memoryKnown = have.has(ScenarioField.HOSTS) && hosts.stream().allMatch(EnvironmentHost::memoryKnown);
        Map<String, String> totals = new LinkedHashMap<>();
        totals.put("Hosts", have.has(ScenarioField.HOSTS) ? Units.count(hosts.size()) : UNKNOWN);
        totals.put(
                "Host memory",
                memoryKnown
                        ? Units.memory(hosts.stream()
                                .mapToLong(EnvironmentHost::memoryBytes)
                                .sum())
                        : UNKNOWN);
        totals.put("VMs", Units.count(inScope(environment).size()));
        totals.put("VM memory", total(environment, ScenarioField.VM_MEMORY, InventoryVm::memoryBytes));
        totals.put(
                environment.scenario().actual().layout().stoppedDiskBytes() > 0
                        ? "VM disks, including VMs that are off"
                        : "VM disks",
                total(environment, ScenarioField.VM_STORAGE, vm -> vm.disks().provisionedBytes()));
        totals.put("Left out", Units.count(environment.omitted().size()));
        return totals;
    }

    private static List<PlacedVm> inScope(Environment environment) {
        Set<String> omitted =
                environment.omitted().stream().map(OmittedVm::name).collect(Collectors.toSet());
        return environment.placedVms().stream()
                .filter(vm -> !omitted.contains(vm.name()))
                .toList();
    }

    private static String total(
            Environment environment, ScenarioField<Long> field, Function<InventoryVm, @Nullable Long> size) {
        long listed = inScope(environment).stream()
                .flatMap(vm -> Stream.ofNullable(size.apply(vm.source())))
                .mapToLong(Long::longValue)
                .sum();
        return environment
                .scenario()
                .have()
                .display(field)
                .orElse(
                        listed == 0
                                ? UNKNOWN
                                : "At least " + field.type().formatter().apply(listed));
    }

    /// Returns the name, memory, cores, processor, VM count and VM memory of each host.
    public static List<List<String>> hosts(Environment environment) {
        List<List<String>> rows = new ArrayList<>();
        Map<Integer, LongSummaryStatistics> load = environment.vms().stream()
                .filter(DesignVm::running)
                .collect(Collectors.groupingBy(DesignVm::host, Collectors.summarizingLong(DesignVm::memoryBytes)));
        for (int index = 0; index < environment.hosts().size(); index++) {
            EnvironmentHost host = environment.hosts().get(index);
            LongSummaryStatistics vms = load.getOrDefault(index, new LongSummaryStatistics());
            rows.add(List.of(
                    host.name(),
                    host.memoryKnown() ? Units.memory(host.memoryBytes()) : UNKNOWN,
                    host.cores().map(String::valueOf).orElse(UNKNOWN),
                    host.processor().map(ProcessorName::display).orElse(UNKNOWN),
                    Units.count(vms.getCount()),
                    Units.memory(vms.getSum())));
        }
        return rows;
    }
}
