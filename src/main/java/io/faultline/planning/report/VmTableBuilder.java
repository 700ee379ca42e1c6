package io.faultline.planning.report;

import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.environment.migration.VmReadiness;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.report.VmTable.Amount;
import io.faultline.planning.report.VmTable.Text;
import io.faultline.planning.report.VmTable.Value;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.VmOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the [VmTable]. Sizes are those of the inventory, never assumed ones; for each type of failure, a VM has its
/// worst outcome.
final class VmTableBuilder {

    private static final double GB = 1L << 30;
    private static final double MB = 1L << 20;
    private static final List<String> COLUMNS = List.of(
            "VM",
            "Host",
            "Host in the simulation",
            "Tier",
            "Status",
            "Virtual processors",
            "Memory (GB)",
            "Provisioned storage (GB)",
            "Used storage (GB)",
            "Writes (MB/s)",
            "Operating system");
    private static final List<String> RESULT_COLUMNS =
            List.of("result", "recovery time (s)", "data loss (s)", "reason");
    private static final List<String> CONVERSION_COLUMNS =
            List.of("Target generation", "Guest support", "Guest support: reason");
    private static final Comparator<VmOutcome> SEVERITY = Comparator.comparing(VmOutcome::isLost)
            .thenComparing(outcome -> outcome.target() == VmOutcome.Target.MISSED)
            .thenComparing(outcome -> !outcome.simulated())
            .thenComparing(outcome -> outcome.recovery().orElse(Duration.ZERO));

    /// The worst outcome of each VM, by name, over the failures of one type.
    private record Sweep(String title, SingleFailure.Kind kind, Map<String, VmOutcome> worst) {}

    private VmTableBuilder() {}

    /// Builds the table.
    ///
    /// @param migration the plan for the chosen design; empty unless the inventory is from VMware
    static VmTable build(EnvironmentFindings findings, Optional<MigrationPlan> migration) {
        Environment environment = findings.environment();
        List<Sweep> sweeps = sweeps("Current", findings.currentFailures());
        sweeps.addAll(sweeps("Design", findings.designFailures()));
        List<String> columns = new ArrayList<>(COLUMNS);
        sweeps.forEach(sweep -> RESULT_COLUMNS.forEach(column -> columns.add(sweep.title() + ": " + column)));
        List<List<Value>> rows = new ArrayList<>();
        for (PlacedVm vm : environment.placedVms()) {
            InventoryVm source = vm.source();
            List<Value> row = new ArrayList<>(List.of(
                    new Text(vm.name()),
                    new Text(source.host()),
                    new Text(environment.hosts().get(vm.simulatedHost()).name()),
                    new Text(vm.tier()),
                    new Text(vm.running() ? source.status().title() : "Not started: fits on no host"),
                    amount(source.processors(), 1),
                    amount(source.memoryBytes(), GB),
                    amount(source.disks().provisionedBytes(), GB),
                    amount(source.disks().usedBytes(), GB),
                    amount(source.writeBytesPerSecond(), MB),
                    new Text(source.operatingSystem())));
            sweeps.forEach(sweep -> row.addAll(result(vm, sweep)));
            rows.add(List.copyOf(row));
        }
        for (Environment.OmittedVm vm : environment.omitted()) {
            List<Value> row = new ArrayList<>(Collections.nCopies(columns.size(), VmTable.UNKNOWN));
            row.set(0, new Text(vm.name()));
            row.set(COLUMNS.indexOf("Status"), new Text("Left out: " + vm.reason()));
            rows.add(List.copyOf(row));
        }
        var table = new VmTable(List.copyOf(columns), List.copyOf(rows));
        return migration.map(plan -> withConversion(table, plan)).orElse(table);
    }

    /// The columns come last, so that the others have the same position for every inventory.
    private static VmTable withConversion(VmTable table, MigrationPlan plan) {
        Map<Value, VmReadiness> byName = new HashMap<>();
        plan.vms().forEach(vm -> byName.put(new Text(vm.name()), vm));
        return new VmTable(
                Stream.concat(table.columns().stream(), CONVERSION_COLUMNS.stream())
                        .toList(),
                table.rows().stream()
                        .map(row -> Stream.concat(row.stream(), conversion(byName.get(row.getFirst())))
                                .toList())
                        .toList());
    }

    private static Stream<Value> conversion(@Nullable VmReadiness vm) {
        if (vm == null) {
            return CONVERSION_COLUMNS.stream().map(_ -> VmTable.UNKNOWN);
        }
        return Stream.of(
                vm.generation().isPresent() ? new Amount(vm.generation().getAsInt()) : VmTable.UNKNOWN,
                new Text(vm.support().title()),
                new Text(vm.reason()));
    }

    private static List<Sweep> sweeps(String subject, List<FailureResult> results) {
        List<Sweep> sweeps = new ArrayList<>();
        for (SingleFailure.Kind kind : SingleFailure.Kind.values()) {
            List<FailureResult> ofKind = results.stream()
                    .filter(result -> result.failure().kind() == kind)
                    .toList();
            if (!ofKind.isEmpty()) {
                Map<String, VmOutcome> worst = new HashMap<>();
                ofKind.forEach(result -> result.interrupted()
                        .forEach(outcome -> worst.merge(outcome.vm(), outcome, BinaryOperator.maxBy(SEVERITY))));
                sweeps.add(new Sweep(subject + ", " + kind.title().toLowerCase(Locale.ROOT) + " failure", kind, worst));
            }
        }
        return sweeps;
    }

    private static List<Value> result(PlacedVm vm, Sweep sweep) {
        VmOutcome outcome = sweep.worst().get(vm.name());
        if (outcome == null) {
            // The failure of its own host interrupts every running VM, so that failure was not simulated.
            boolean known = vm.running() && sweep.kind() != SingleFailure.Kind.HOST;
            return List.of(new Text(known ? "Not interrupted" : ""), VmTable.UNKNOWN, VmTable.UNKNOWN, VmTable.UNKNOWN);
        }
        if (!outcome.isRecovered()) {
            String state = outcome.isLost() ? "Does not return" : "Recovery not simulated";
            return List.of(new Text(state), VmTable.UNKNOWN, VmTable.UNKNOWN, new Text(outcome.reason()));
        }
        String result = switch (outcome.target()) {
            case NONE -> "Returns";
            case MET -> "Returns, target met";
            case MISSED -> "Returns, target missed";
            case UNCONFIRMED -> "Returns, target not confirmed";
        };
        return List.of(
                new Text(result),
                amount(outcome.recovery().orElseThrow().toMillis(), 1_000),
                amount(outcome.dataLoss().toMillis(), 1_000),
                new Text(outcome.reason()));
    }

    /// Returns the value in the unit, to three decimal places.
    private static Value amount(@Nullable Number value, double unit) {
        return value == null ? VmTable.UNKNOWN : new Amount(Math.rint(value.doubleValue() / unit * 1_000) / 1_000);
    }
}
