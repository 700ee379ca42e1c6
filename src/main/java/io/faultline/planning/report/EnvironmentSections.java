package io.faultline.planning.report;

import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.TargetHardware;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.EnvironmentHost;
import io.faultline.planning.inventory.reader.RoutineNotes;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.current.MigrationMatrix;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Writes the sections about an imported environment: what it consists of, and how it was read.
final class EnvironmentSections {

    private EnvironmentSections() {}

    static void write(EnvironmentFindings findings, DesignResult design, SectionWriter out) {
        Environment environment = findings.environment();
        out.section("Current environment");
        out.prose(environment.title() + " has " + InventoryText.size(environment)
                + ". This section describes what exists today, before any required change"
                + (environment.source().isVmware() ? ", as if the ESXi hosts ran Hyper-V. " : ". ")
                + InventoryText.files(findings));
        out.table(
                List.of("Figure", "Today", "Basis"),
                findings.figures().stream()
                        .filter(figure -> concerns(figure, design))
                        // The results state the quorum, also if the witness is not known.
                        .filter(figure -> figure.kind() != SizingFigure.Kind.QUORUM)
                        .map(figure -> TableRow.of(
                                figure.topic(),
                                figure.value().orElse(DecisionReport.UNKNOWN),
                                out.isFull() ? figure.detail() : figure.text()))
                        .toList());
        out.subsection("Import warnings");
        out.bullets(findings.importWarnings());
        out.subsection("Notes on the files");
        out.bullets(findings.inventory().stream()
                .flatMap(read -> read.notes().stream())
                .filter(note -> out.isFull() && RoutineNotes.isRoutine(note))
                .toList());
        out.subsection("Assumed for the inventory");
        out.bullets(environment.assumptions());
        out.subsection("VMs left out");
        environment.omitted().stream()
                .collect(Collectors.groupingBy(
                        Environment.OmittedVm::reason,
                        TreeMap::new,
                        Collectors.mapping(Environment.OmittedVm::name, Collectors.toList())))
                .forEach((reason, names) -> out.prose(reason + ": "
                        + (out.isFull() ? String.join(", ", names) : Plural.grouped(names.size(), "VM")) + "."));
        out.subsection(InventoryText.listsHosts(environment) ? "Hosts and their VMs" : "Assumed hosts and their VMs");
        Map<Integer, List<PlacedVm>> vms =
                environment.placedVms().stream().collect(Collectors.groupingBy(PlacedVm::host));
        out.table(
                List.of("Host", "Processor", "Cores", "Memory", "VMs", "VM memory"),
                IntStream.range(0, environment.hosts().size())
                        .mapToObj(index -> host(environment.hosts().get(index), vms.getOrDefault(index, List.of())))
                        .toList());
        MigrationMatrix matrix = environment.migrationMatrix();
        if (matrix.groups().size() > 1) {
            out.subsection("Live migration");
            out.table(matrix.columns(), matrix.rows().stream().map(TableRow::of).toList());
        }
        // The decision does not cover the other clusters, so the printed record recommends nothing for them.
        if (out.isFull()) {
            out.section("All clusters");
            out.table(findings.clusters().columns(), findings.clusters().rows());
        }
    }

    /// Leaves out the licenses of hosts that are replaced, pool sizes for hosts that get no pool, and the bandwidth,
    /// which depends on the replication that the design chooses.
    private static boolean concerns(SizingFigure figure, DesignResult design) {
        boolean replaced = design.scenario().target().is(TargetHardware.Strategy.REPLACE);
        if (figure.isAboutPool()) {
            return !replaced && design.hasPool();
        }
        return figure.kind() != SizingFigure.Kind.BANDWIDTH
                && (!replaced || figure.kind() != SizingFigure.Kind.LICENSES);
    }

    private static TableRow host(EnvironmentHost host, List<PlacedVm> vms) {
        long placed = vms.stream().filter(vm -> vm.listedHost() < 0).count();
        boolean memoryKnown = vms.stream().allMatch(vm -> vm.source().memoryBytes() != null);
        String processor = host.source().processor().isEmpty()
                ? host.processor().map(ProcessorName::display).orElse("")
                : host.source().processor();
        return TableRow.of(
                host.name() + (host.site().isEmpty() ? "" : " (" + host.site() + ")"),
                processor.isEmpty() ? DecisionReport.UNKNOWN : processor,
                host.cores().map(Units::count).orElse(DecisionReport.UNKNOWN),
                Units.memory(host.memoryBytes()) + (host.memoryKnown() ? "" : " (assumed)"),
                Units.count(vms.size()) + (placed == 0 ? "" : " (" + Units.count(placed) + " assumed)"),
                Units.memory(vms.stream().mapToLong(PlacedVm::memoryBytes).sum()) + (memoryKnown ? "" : " (assumed)"));
    }
}
