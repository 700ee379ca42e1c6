package io.faultline.planning.runbook;

import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Statements that a step runs for one VM after the other. The step ends with an error that lists the failed VMs.
///
/// The statements see the VM's `$name`. They skip the VM with `return`, and fail it with any error.
public final class VmLoop {

    private final VmBatch batch;
    private final boolean continues;
    private final List<String> statements = new ArrayList<>();
    private final Map<String, Function<Vm, Object>> columns = new LinkedHashMap<>();
    private String group = "";
    private String lookup = "";
    private boolean interrupts;
    private Optional<VmLoop> opposite = Optional.empty();

    private VmLoop(VmBatch batch, boolean continues) {
        this.batch = batch;
        this.continues = continues;
    }

    /// Returns a loop that stops at the first failed VM.
    public static VmLoop planned(List<Vm> vms) {
        return planned(new VmBatch("", vms));
    }

    static VmLoop planned(VmBatch batch) {
        return new VmLoop(batch, false);
    }

    /// Returns a loop that continues past a failed VM.
    public static VmLoop continuing(List<Vm> vms) {
        return continuing(new VmBatch("", vms));
    }

    static VmLoop continuing(VmBatch batch) {
        return new VmLoop(batch, true);
    }

    /// Names these VMs in the procedure's list, if it also has others.
    public VmLoop group(String name) {
        group = name;
        return this;
    }

    /// Adds a text or number for each VM to the procedure's list. The statements read it from `$row`.
    public VmLoop column(String name, Function<Vm, Object> value) {
        if (columns.isEmpty()) {
            statements.addFirst("$row = $vmTable[$vmNames.IndexOf($name)]");
        }
        columns.put(name, value);
        return this;
    }

    /// Sets `$vm`, or fails the VM unless the hosts have exactly one of its name.
    ///
    /// @param hosts a PowerShell expression
    public VmLoop find(String hosts) {
        lookup = "Find-VM $name " + hosts;
        return run("$vm = " + lookup);
    }

    /// Like [#find(String)], for hosts that can also have the VM's replica.
    public VmLoop findPrimary(String hosts) {
        return find(hosts + " -NoReplica");
    }

    /// Adds the statements that are not empty.
    public VmLoop run(String... more) {
        Stream.of(more)
                .filter(text -> !text.isEmpty())
                .map(String::stripTrailing)
                .forEach(statements::add);
        return this;
    }

    /// Shuts down the VM that was found, changes it, and starts it even if the change fails. All VMs must respond
    /// before the loop, and this one before the next, so that two of a redundant set are never down together.
    public VmLoop whileOff(Duration startLimit, String... changes) {
        interrupts = true;
        return run(
                "try " + PowerShellText.block("Stop-VM -VM $vm\n" + String.join("\n", changes)) + " finally "
                        + PowerShellText.block(lookup + " | Where-Object State -eq 'Off' | Start-VM"),
                awaitHeartbeat(lookup, startLimit));
    }

    /// Makes this loop the opposite of another over the same VMs: it runs backward, and the other runs if it fails.
    VmLoop reversing(VmLoop other) {
        opposite = Optional.of(other);
        return this;
    }

    /// Returns the statement that waits until the VM that a command finds responds.
    static String awaitHeartbeat(String command, Duration limit) {
        return SessionFunctions.waitUntil("a heartbeat", "(" + command + ").Heartbeat -like 'Ok*'", limit);
    }

    VmBatch batch() {
        return batch;
    }

    String groupName() {
        return group;
    }

    Map<String, Function<Vm, Object>> columns() {
        return columns;
    }

    /// Returns the loop over the names in a variable.
    String text(String names) {
        String check = !interrupts
                ? ""
                : continuing(batch)
                                .run(
                                        "if ((" + lookup
                                                + ").Heartbeat -notlike 'Ok*') { throw 'No heartbeat. All VMs must respond before one is shut down.' }")
                                .text(names)
                        + "\n";
        String ordered = opposite.isEmpty() ? names : names + "[(" + names + ".Count - 1)..0]";
        String loop = "Invoke-ForEachVM " + ordered + (continues ? " -ContinueOnError " : " ")
                + PowerShellText.block(String.join("\n", statements));
        return check
                + opposite.map(other -> "try " + PowerShellText.block(loop) + " catch "
                                + PowerShellText.block(other.text(names) + "\nthrow"))
                        .orElse(loop);
    }
}
