package io.faultline.planning.runbook;

import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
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
    private String opening = "$ErrorActionPreference = 'Stop'";
    private boolean confirmed;
    private boolean keepsVariables;

    void add(String statement) {
        addLater(() -> statement);
    }

    void addNames(List<Vm> vms) {
        loops.add(VmLoop.planned(vms));
        addLater(() -> "$names = " + names(new VmBatch("", vms)));
    }

    void addLoop(VmLoop loop) {
        loops.add(loop);
        addLater(() -> text(loop));
    }

    String text(VmLoop loop) {
        String names = names(loop.batch());
        return names.startsWith("$") ? loop.text(names) : "$names = " + names + "\n" + loop.text("$names");
    }

    private void addLater(Supplier<String> statement) {
        statements.add(confirmed ? () -> "if ($confirmed) " + PowerShellText.inline(statement.get()) : statement);
    }

    private String names(VmBatch batch) {
        return session.map(shared -> shared.names(batch))
                .orElseGet(() -> PowerShellText.array(
                        batch.vms().stream().map(vm -> vm.id().title()).toList()));
    }

    /// The question names the selected host or site, if there is one.
    void confirm(String title) {
        add("$confirmed = $false");
        addLater(() -> "$confirmed = (Read-Host "
                + session.flatMap(ProcedureSession::parameter)
                        .map(parameter -> "\"" + title + " (" + parameter.label() + ": " + parameter.variable() + "). "
                                + StepPlan.PROMPT + "\"")
                        .orElse(PowerShellText.literal(title + ". " + StepPlan.PROMPT))
                + ") -ceq " + PowerShellText.literal(RunbookStep.CONFIRMATION));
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

    /// Replaces the first statement of a step that is not bound to a session.
    void startWith(String statement) {
        opening = statement;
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
        String first = session.map(ProcedureSession::guard).orElse(opening);
        String body = statements.stream().map(Supplier::get).collect(Collectors.joining("\n", first + "\n", ""));
        return (keepsVariables ? ". " : "& ") + PowerShellText.qualify(PowerShellText.block(body));
    }
}
