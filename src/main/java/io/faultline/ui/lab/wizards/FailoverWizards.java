package io.faultline.ui.lab.wizards;

import io.faultline.connectivity.StorageAccess;
import io.faultline.console.CommandText;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VmId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand.StartVm;
import io.faultline.fabric.command.OperatorCommand.StopVm;
import io.faultline.fabric.command.ReplicationCommand.PrepareFailover;
import io.faultline.fabric.command.ReplicationCommand.ReverseReplication;
import io.faultline.fabric.command.ReplicationCommand.StartFailover;
import io.faultline.fabric.command.ReplicationCommand.TestFailover;
import io.faultline.fabric.replica.RecoveryPoint;
import io.faultline.fabric.replica.Replicas;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.StopKind;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmState;
import io.faultline.kernel.SimTime;
import io.faultline.precondition.ReplicationPreconditions;
import io.faultline.replica.ReplicaPath;
import io.faultline.replica.ReplicaReceiver;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.lab.words.Moments;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The Test Failover, Planned Failover and Failover dialogs of Hyper-V Replica.
public final class FailoverWizards {
    private static final FieldSpec<Boolean> START = FormFields.checkBox(
                    "start", "Start the Replica virtual machine after failover")
            .withDefault(true);

    private FailoverWizards() {}

    public static CommandWizard test(FabricState state, Replication replication) {
        Vm replica = state.vm(replication.replica());
        String testName = replica.id().title() + Replicas.TEST_SUFFIX;
        FieldSpec<Optional<SimTime>> point = recoveryPoint(state, replication);
        FieldSpec<Boolean> start =
                FormFields.checkBox("start", "Start the test virtual machine").withDefault(true);
        FieldSpec<String> effect = FormFields.note(
                "effect",
                "Creates the VM " + testName + " on " + replica.owner() + ". The primary VM and replication are not"
                        + " affected. To delete the test VM, select Stop Test Failover on the replica.");
        return new CommandWizard(
                "Test Failover of " + replica.id().title(),
                "Test Failover",
                FormSpec.of(effect, point, start),
                (values, print) -> {
                    String create = print.apply(
                            new TestFailover(replica.id(), values.get(point).orElse(null)));
                    return values.get(start)
                            ? List.of(
                                    create,
                                    "Start-VM -Name " + CommandText.quote(testName) + computerParameter(replica))
                            : List.of(create);
                });
    }

    /// Creates the failover on the replica. It is unplanned unless the primary has been prepared.
    public static CommandWizard onReplica(FabricState state, Replication replication) {
        VmId replica = replication.replica();
        boolean prepared = replication.ends().primary() == ReplicationState.PREPARED_FOR_FAILOVER;
        FieldSpec<Optional<SimTime>> point = recoveryPoint(state, replication).visibleWhen(_ -> !prepared);
        FieldSpec<String> effect = FormFields.note(
                "effect",
                prepared
                        ? "The primary VM has replicated its final changes, so no data is lost."
                        : "Changes made after the recovery point are lost, even if "
                                + state.vm(replication.primary()).owner()
                                + " recovers. Check the VM afterward, and then select Complete Failover or Cancel Failover.");
        return CommandWizard.of(
                "Failover of " + replica.title(), "Fail Over", FormSpec.of(effect, point, START), values -> {
                    Command failover =
                            new StartFailover(replica, values.get(point).orElse(null));
                    return values.get(START) ? List.of(failover, new StartVm(replica)) : List.of(failover);
                });
    }

    /// Creates the planned failover, a script that waits for each step and ends at an error.
    public static CommandWizard planned(FabricState state, Replication replication) {
        Vm primary = state.vm(replication.primary());
        Optional<String> noReversal = findReversalProblem(state, replication);
        FieldSpec<Boolean> reverse = FormFields.checkBox("reverse", "Reverse the replication direction after failover")
                .withDefault(noReversal.isEmpty());
        FieldSpec<String> effect = FormFields.note(
                "effect",
                (primary.holdsMemory() ? "Shuts down " + primary.id().title() + ", replicates" : "Replicates")
                        + " the final changes and fails over to "
                        + state.vm(replication.replica()).owner()
                        + ". No data is lost. The VM is down until it starts there.");
        FormSpec form = FormSpec.of(effect, reverse, START)
                .check(reverse, values -> noReversal.filter(_ -> values.get(reverse)))
                .check(_ -> findPreparationProblem(state, replication));
        return new CommandWizard("Planned Failover of " + primary.id().title(), "Fail Over", form, (values, print) -> {
                    Function<Command, String> step =
                            command -> print.apply(command) + " -Confirm:$false -ErrorAction Stop";
                    List<String> lines = new ArrayList<>();
                    if (primary.holdsMemory()) {
                        lines.add(step.apply(new StopVm(primary.id(), StopKind.SHUTDOWN)));
                    }
                    lines.add(step.apply(new PrepareFailover(primary.id())));
                    lines.add(requirePrepared(primary));
                    lines.add(step.apply(new StartFailover(replication.replica(), null)));
                    // The VM should start even if reversing fails.
                    if (values.get(reverse)) {
                        lines.add(print.apply(new ReverseReplication(replication.replica(), null)));
                    }
                    if (values.get(START)) {
                        lines.add(print.apply(new StartVm(replication.replica())));
                    }
                    return lines;
                })
                .runAsScript();
    }

    /// Returns a statement that ends the script if the final changes did not arrive. Without it,
    /// the next command would be an unplanned failover, which loses them.
    private static String requirePrepared(Vm primary) {
        return "if ((Get-VMReplication -VMName "
                + CommandText.quote(primary.id().title()) + computerParameter(primary)
                + " -ErrorAction Stop).State -ne '" + ReplicationState.PREPARED_FOR_FAILOVER
                + "') { throw 'The final changes were not replicated.' }";
    }

    /// Returns why the final changes could not be sent, so that the VM is not shut down in vain.
    private static Optional<String> findPreparationProblem(FabricState state, Replication replication) {
        Vm primary = state.vm(replication.primary());
        Vm replica = state.vm(replication.replica());
        if (primary.state() == VmState.SAVED || primary.isSaving() || primary.isPaused()) {
            return Optional.of("A saved or paused VM cannot be shut down. Start or resume it first.");
        }
        if (replication.ends().replica() != ReplicationState.REPLICATING) {
            return Optional.of("The replication state on " + replica.owner() + " is "
                    + replication.ends().replica() + ". It must be Replicating.");
        }
        if (ReplicaPath.of(state, primary.owner(), replica.owner()).length == 0) {
            return Optional.of(primary.owner() + " cannot reach " + replica.owner()
                    + ". Restore the connection, or select Failover on the replica.");
        }
        return StorageAccess.checkFiles(state, primary)
                .or(() -> StorageAccess.checkFiles(state, replica))
                .map(Refusal::text);
    }

    /// Returns why the server of the primary VM would not accept replication in the opposite direction.
    private static Optional<String> findReversalProblem(FabricState state, Replication replication) {
        Vm primary = state.vm(replication.primary());
        HostId sender = state.vm(replication.replica()).owner();
        if (state.isAzure(sender)) {
            return Optional.of("Failback from Azure is not supported in this simulator.");
        }
        return ReplicationPreconditions.moved(state, primary, ReplicaPartners.serverName(state, primary.owner()))
                .or(() -> ReplicaReceiver.refusal(state, sender, primary.owner(), replication.settings()))
                .map(ReplicationFields::explain);
    }

    /// Creates the list of recovery points, newest first. The latest has no time, as it advances.
    private static FieldSpec<Optional<SimTime>> recoveryPoint(FabricState state, Replication replication) {
        LocalTime clock = state.replicas().ground().clock();
        List<FieldOption<Optional<SimTime>>> options = new ArrayList<>();
        options.add(FieldOption.of(Optional.empty(), "Latest recovery point"));
        replication.points().stream()
                .sorted(Comparator.comparing(RecoveryPoint::of).reversed())
                .forEach(point -> options.add(FieldOption.of(
                        Optional.of(point.of()),
                        Moments.timeOfDay(point.of(), clock)
                                + (point.consistent() ? " (application-consistent)" : " (standard)"))));
        return FormFields.dropDown("recoveryPoint", "Recovery point", options);
    }

    private static String computerParameter(Vm vm) {
        return " -ComputerName " + CommandText.quote(vm.owner().name());
    }
}
