package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.html.DescriptionList;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ScenarioField;
import io.faultline.design.DesignVm;
import io.faultline.environment.Environment;
import io.faultline.environment.Environment.OmittedVm;
import io.faultline.environment.EnvironmentHost;
import io.faultline.inventory.Inventory;
import io.faultline.inventory.InventoryVm;
import io.faultline.inventory.reader.RoutineNotes;
import io.faultline.ui.workshop.Controls;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Shows what was read from an inventory, what was left out and what is assumed.
final class InventoryPreview extends Div {

    private static final String UNKNOWN = "Unknown";
    private static final int MOST_LISTED = 100;

    InventoryPreview(Inventory inventory, Environment environment) {

        add(Controls.section(
                "Read",
                Controls.hint("Source: " + inventory.source().title()
                        + (inventory.files().isEmpty() ? "" : " (" + String.join(", ", inventory.files()) + ")")
                        + ", with " + Plural.grouped(inventory.vms().size(), "VM") + " in all. The workshop uses:"),
                totals(environment),
                new NativeDetails("Hosts", hosts(environment))));
        addList("Warnings", warnings(inventory, environment));
        addList(
                "Notes on the files",
                inventory.notes().stream().filter(RoutineNotes::isRoutine).toList());
        if (!environment.omitted().isEmpty()) {
            add(omitted(environment.omitted()));
        }
        addList("Assumed", environment.assumptions());
    }

    static List<String> warnings(Inventory inventory, Environment environment) {
        return Stream.concat(
                        environment.warnings().stream(),
                        inventory.notes().stream().filter(note -> !RoutineNotes.isRoutine(note)))
                .toList();
    }

    private void addList(String title, List<String> items) {
        if (!items.isEmpty()) {
            add(Controls.section(title, Controls.list(shorten(items))));
        }
    }

    static List<String> shorten(List<String> items) {
        return items.size() <= MOST_LISTED
                ? items
                : Stream.concat(
                                items.stream().limit(MOST_LISTED),
                                Stream.of("And " + Units.count(items.size() - MOST_LISTED) + " more."))
                        .toList();
    }

    private static DescriptionList totals(Environment environment) {
        Holdings have = environment.scenario().have();
        List<EnvironmentHost> hosts = environment.hosts();
        boolean memoryKnown = have.has(ScenarioField.HOSTS) && hosts.stream().allMatch(EnvironmentHost::memoryKnown);
        var totals = new DescriptionList();
        totals.addClassName("workshop-totals");
        BiConsumer<String, String> add = (term, value) -> totals.getElement()
                .appendChild(
                        new Div(new DescriptionList.Term(term), new DescriptionList.Description(value)).getElement());
        add.accept("Hosts", have.has(ScenarioField.HOSTS) ? Units.count(hosts.size()) : UNKNOWN);
        add.accept(
                "Host memory",
                memoryKnown
                        ? Units.size(hosts.stream()
                                .mapToLong(EnvironmentHost::memoryBytes)
                                .sum())
                        : UNKNOWN);
        add.accept("VMs", Units.count(inScope(environment).size()));
        add.accept("VM memory", total(environment, ScenarioField.VM_MEMORY, InventoryVm::memoryBytes));
        add.accept(
                environment.scenario().actual().layout().stoppedDiskBytes() > 0
                        ? "VM disks, including VMs that are off"
                        : "VM disks",
                total(environment, ScenarioField.VM_STORAGE, vm -> vm.disks().provisionedBytes()));
        add.accept("Left out", Units.count(environment.omitted().size()));
        return totals;
    }

    private static List<DesignVm> inScope(Environment environment) {
        Set<String> omitted =
                environment.omitted().stream().map(OmittedVm::name).collect(Collectors.toSet());
        return environment.vms().stream()
                .filter(vm -> !omitted.contains(vm.name()))
                .toList();
    }

    private static String total(
            Environment environment, ScenarioField<Long> field, Function<InventoryVm, @Nullable Long> size) {
        long listed = inScope(environment).stream()
                .flatMap(vm -> Stream.ofNullable(size.apply(environment.sourceOf(vm))))
                .mapToLong(Long::longValue)
                .sum();
        return environment
                .scenario()
                .have()
                .get(field)
                .map(Units::size)
                .orElse(listed == 0 ? UNKNOWN : "At least " + Units.size(listed));
    }

    private static Div hosts(Environment environment) {
        NativeTable table = Controls.table("Host", "Memory", "Cores", "Processor", "VMs", "VM memory");
        Map<Integer, LongSummaryStatistics> load = environment.vms().stream()
                .filter(DesignVm::running)
                .collect(Collectors.groupingBy(DesignVm::host, Collectors.summarizingLong(DesignVm::memoryBytes)));
        for (int index = 0; index < Math.min(MOST_LISTED, environment.hosts().size()); index++) {
            EnvironmentHost host = environment.hosts().get(index);
            LongSummaryStatistics vms = load.getOrDefault(index, new LongSummaryStatistics());
            Controls.addRow(
                    table,
                    host.name(),
                    host.memoryKnown() ? Units.size(host.memoryBytes()) : UNKNOWN,
                    host.cores().map(String::valueOf).orElse(UNKNOWN),
                    host.processor().map(ProcessorName::display).orElse(UNKNOWN),
                    Units.count(vms.getCount()),
                    Units.size(vms.getSum()));
        }
        Div region = Controls.scrolling("Hosts", table);
        if (environment.hosts().size() > MOST_LISTED) {
            region.add(Controls.hint("The first " + MOST_LISTED + " hosts are shown."));
        }
        return region;
    }

    private static Section omitted(List<OmittedVm> omitted) {
        Section section = Controls.section("Left out");
        omitted.stream()
                .collect(Collectors.groupingBy(
                        OmittedVm::reason,
                        LinkedHashMap::new,
                        Collectors.mapping(OmittedVm::name, Collectors.toList())))
                .forEach((reason, names) -> section.add(new NativeDetails(
                        reason + ": " + Units.count(names.size()), new Paragraph(String.join(", ", shorten(names))))));
        return section;
    }
}
