package io.faultline.ui.lab.wizards;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.command.ReplicationCommand.AddReplicaBroker;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.state.FabricState;
import io.faultline.precondition.ReplicaServerPreconditions;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The High Availability Wizard for the Hyper-V Replica Broker role.
public final class ReplicaBrokerWizard {
    private static final Pattern COMPUTER_NAME = Pattern.compile("(?!\\d+$)[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?");

    private ReplicaBrokerWizard() {}

    public static CommandWizard create(FabricState state, ClusterId cluster) {
        FieldSpec<String> name = FormFields.text("name", "Name")
                .withDefault(WizardChecks.unusedName("BROKER%d", text -> isInUse(state, text)))
                .help("The client access point. Other servers replicate to this name instead of to a node.")
                .validate(text -> WizardChecks.firstError(ReplicaServerPreconditions.broker(state, cluster, text)))
                .validate(COMPUTER_NAME.asMatchPredicate(), "Use letters, digits and hyphens, as in BROKER-1.")
                .validate(text -> !isInUse(state, text), "A host, cluster or role has this name. Enter another one.");
        FieldSpec<String> next = FormFields.note(
                "next",
                "A cluster needs this role to send or receive replicas. To receive them, then open Replication"
                        + " Settings on the role or on a node.");
        return CommandWizard.of(
                "Configure the Hyper-V Replica Broker of " + cluster,
                "Finish",
                FormSpec.of(name, next),
                values -> List.of(new AddReplicaBroker(cluster, values.get(name))));
    }

    private static boolean isInUse(FabricState state, String name) {
        return Stream.of(
                        state.hosts().stream().map(host -> host.id().name()),
                        state.clusters().stream().map(cluster -> cluster.id().name()),
                        state.vms().stream().map(vm -> vm.id().title()),
                        state.replicas().ground().brokers().stream().map(ReplicaBroker::name))
                .flatMap(Function.identity())
                .anyMatch(name::equalsIgnoreCase);
    }
}
