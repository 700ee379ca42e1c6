package io.faultline.planning.runbook;

import io.faultline.fabric.vm.Vm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The PowerShell text of a step. It is written last, because it refers to the VM list of the whole procedure.
///
/// A script is one block, so a console reads all of it before it asks, and its variables stay local. Every
/// statement after the confirmation also has its own guard, in case someone runs the statements separately.
final class StepScript {

    private final List<Supplier<String>> statements = new ArrayList<>();
    private final List<VmLoop> loops = new ArrayList<>();
    private final List<String> definitions = new ArrayList<>();
    private Optional<ProcedureSession> session = Optional.empty();
    private boolean confirmed;
    private boolean keepsVariables;

    void add(String statement) {
        addLater(() -> statement);
    }

    void addNames(List<Vm> vms) {
        loops.add(VmLoop.planned(vms));
        addLater(() -> "$names = " + names(vms));
    }

    void addLoop(VmLoop loop) {
        loops.add(loop);
        addLater(() -> text(loop));
    }

    String text(VmLoop loop) {
        String names = names(loop.vms());
        return names.startsWith("$") ? loop.text(names) : "$names = " + names + "\n" + loop.text("$names");
    }

    private void addLater(Supplier<String> statement) {
        statements.add(confirmed ? () -> "if ($confirmed) " + PowerShellText.inline(statement.get()) : statement);
    }

    private String names(List<Vm> vms) {
        return session.map(shared -> shared.names(vms))
                .orElseGet(() -> PowerShellText.array(
                        vms.stream().map(vm -> vm.id().title()).toList()));
    }

    void confirm(String prompt) {
        add("$confirmed = $false");
        add("$confirmed = (Read-Host " + PowerShellText.literal(prompt) + ") -ceq "
                + PowerShellText.literal(RunbookStep.CONFIRMATION));
        confirmed = true;
    }

    boolean asksForConfirmation() {
        return confirmed;
    }

    /// Makes the block dot-sourced, so that later steps see what it defines.
    void keepVariables() {
        keepsVariables = true;
    }

    void define(String statement) {
        definitions.add(statement);
    }

    void bind(ProcedureSession shared) {
        session = Optional.of(shared);
    }

    List<VmLoop> loops() {
        return loops;
    }

    List<String> definitions() {
        return definitions;
    }

    String write() {
        if (statements.isEmpty()) {
            return "";
        }
        String first = session.map(ProcedureSession::guard).orElse("$ErrorActionPreference = 'Stop'");
        String body = statements.stream().map(Supplier::get).collect(Collectors.joining("\n", first + "\n", ""));
        return (keepsVariables ? ". " : "& ") + PowerShellText.qualify(PowerShellText.block(body));
    }
}
