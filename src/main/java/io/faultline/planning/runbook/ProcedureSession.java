package io.faultline.planning.runbook;

import static io.faultline.planning.runbook.PowerShellText.literal;

import io.faultline.fabric.VmId;
import io.faultline.fabric.vm.Vm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Collects the VMs, variables and functions that the steps of a procedure share, and defines them in a first step.
final class ProcedureSession {

    static final String TITLE = "Prepare the session";

    /// Keeps a step within the 40,000 characters of the console.
    private static final int LIST_CHARACTERS = 30_000;

    private final ProcedurePlan procedure;
    private final List<Vm> vms;
    private final Map<Set<VmId>, String> groups = new LinkedHashMap<>();
    private final Map<VmId, Map<String, String>> columns = new LinkedHashMap<>();

    ProcedureSession(RunbookContext context, ProcedurePlan procedure) {
        this.procedure = procedure;
        List<VmLoop> loops = procedure.steps().stream()
                .flatMap(step -> step.text().loops().stream())
                .toList();
        Set<VmId> all = ids(loops.stream().flatMap(loop -> loop.vms().stream()).toList());
        vms = context.sorted(
                context.vms().stream().filter(vm -> all.contains(vm.id())).toList());
        for (VmLoop loop : loops) {
            if (loop.vms().size() < vms.size()) {
                groups.putIfAbsent(ids(loop.vms()), unusedGroup(loop.groupName()));
            }
            loop.columns().forEach((name, value) -> loop.vms().forEach(vm -> put(vm, name, value.apply(vm))));
        }
    }

    private static Set<VmId> ids(List<Vm> vms) {
        return vms.stream().map(Vm::id).collect(Collectors.toSet());
    }

    private String unusedGroup(String wanted) {
        String name = wanted.isEmpty() ? "Group 1" : wanted;
        for (int number = 2; groups.containsValue(name); number++) {
            name = (wanted.isEmpty() ? "Group" : wanted) + " " + number;
        }
        return name;
    }

    private void put(Vm vm, String column, Object value) {
        String text = value instanceof Number ? value.toString() : literal(value);
        String earlier =
                columns.computeIfAbsent(vm.id(), _ -> new LinkedHashMap<>()).put(column, text);
        if (earlier != null && !earlier.equals(text)) {
            throw new IllegalArgumentException(
                    "Two steps give " + vm.id() + " different values for " + column + ". Rename one column.");
        }
    }

    /// Returns the expression for the names of some VMs of the list.
    String names(List<Vm> selected) {
        String group = groups.get(ids(selected));
        return group == null
                ? "$vmNames"
                : "@($vmTable | Where-Object { $_.Groups -ccontains " + literal(group)
                        + " } | ForEach-Object { $_.Name })";
    }

    /// Returns the statement that keeps a step from running with the VM list of another procedure.
    String guard() {
        return "if ($procedure -ne " + literal(procedure.title()) + ") { throw 'Prepare the session first.' }";
    }

    /// Binds the steps to this session, and returns them after those that prepare it.
    List<StepPlan> steps() {
        List<String> shared = procedure.steps().stream()
                .flatMap(step -> step.text().definitions().stream())
                .distinct()
                .toList();
        List<String> functions = SessionFunctions.usedBy(
                shared + procedure.steps().stream().map(StepPlan::script).collect(Collectors.joining()));
        if (vms.isEmpty() && shared.isEmpty() && functions.isEmpty()) {
            return procedure.steps();
        }
        List<String> parts = listParts();
        List<StepPlan> steps = new ArrayList<>();
        for (String part : parts) {
            StepPlan step = new StepPlan(
                    TITLE + RunbookContext.partSuffix(steps.size(), parts.size()),
                    steps.isEmpty() ? "A new PowerShell session" : "The same session");
            step.text().keepVariables();
            steps.add(step.run(part).expect("No error. This step changes nothing on the hosts.", _ -> true));
        }
        StepPlan last = steps.getLast().run(hasTable() ? "$vmNames = @($vmTable | ForEach-Object { $_.Name })" : "");
        shared.stream().filter(text -> !text.startsWith("function ")).forEach(last::run);
        functions.forEach(last::run);
        shared.stream().filter(text -> text.startsWith("function ")).forEach(last::run);
        last.set("procedure", procedure.title());
        procedure.steps().forEach(step -> step.text().bind(this));
        steps.addAll(procedure.steps());
        return steps;
    }

    private boolean hasTable() {
        return !groups.isEmpty() || !columns.isEmpty();
    }

    private List<String> listParts() {
        if (!hasTable()) {
            return List.of(
                    vms.isEmpty()
                            ? ""
                            : "$vmNames = "
                                    + PowerShellText.array(vms.stream()
                                            .map(vm -> vm.id().title())
                                            .toList()));
        }
        List<String> rows = vms.stream().map(this::row).toList();
        int longest =
                rows.stream().mapToInt(row -> row.indent(8).length()).max().orElseThrow();
        List<String> parts = new ArrayList<>();
        rows.stream()
                .gather(Gatherers.windowFixed(LIST_CHARACTERS / longest))
                .forEach(part -> parts.add("$vmTable " + (parts.isEmpty() ? "=" : "+=") + " @(\n"
                        + String.join("\n", part).indent(4) + ")"));
        return parts;
    }

    private String row(Vm vm) {
        List<String> fields =
                new ArrayList<>(List.of("Name = " + literal(vm.id().title())));
        columns.getOrDefault(vm.id(), Map.of()).forEach((name, value) -> fields.add(name + " = " + value));
        List<String> memberships = groups.entrySet().stream()
                .filter(group -> group.getKey().contains(vm.id()))
                .map(Map.Entry::getValue)
                .toList();
        if (!memberships.isEmpty()) {
            fields.add("Groups = " + PowerShellText.list(memberships));
        }
        return "@{ " + String.join("; ", fields) + " }";
    }
}
