package io.faultline.console.cmdlet.host;

import io.faultline.connectivity.Computer;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Clusters;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Truth;
import io.faultline.console.rows.Kind;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.command.DirectoryCommand.AccountAction;
import java.util.List;
import java.util.Optional;

/// Creates, disables, deletes and repairs the computer objects of clusters and brokers (ledger `cluster.accounts`).
public final class ClusterAccountCmdlets {

    private ClusterAccountCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "New-ADComputer",
                        Module.ACTIVE_DIRECTORY,
                        "Prestages the computer account of a cluster or a Replica Broker.",
                        "New-ADComputer -Name BROKER1 -Enabled $false",
                        (Body.Action) ClusterAccountCmdlets::create,
                        Parameter.of("Name", Names.OTHER, "Specifies the name of the account.")
                                .at(0)
                                .required(),
                        enabledParameter()),
                change("Enable-ADAccount", "Enables", AccountAction.ENABLE),
                change("Disable-ADAccount", "Disables", AccountAction.DISABLE),
                change("Remove-ADComputer", "Deletes", AccountAction.DELETE),
                change("Restore-ADObject", "Restores", AccountAction.RESTORE),
                Cmdlet.of(
                        "Repair-ClusterNameAccount",
                        Module.FAILOVER_CLUSTERS,
                        "Resets the password of the cluster's computer account, and brings the cluster name online.",
                        "Repair-ClusterNameAccount",
                        (Body.Action) call -> List.of(new DirectoryCommand.RepairClusterAccount(
                                Clusters.cluster(call).id())),
                        Clusters.parameter()));
    }

    private static Cmdlet change(String name, String verb, AccountAction action) {
        return Cmdlet.of(
                name,
                Module.ACTIVE_DIRECTORY,
                verb + " the computer account of a cluster or a Replica Broker.",
                name + " -Identity 'CL01$'",
                (Body.Action) call -> call.texts("Identity").stream()
                        .flatMap(identity -> change(call, identity, action).stream())
                        .toList(),
                Parameter.of("Identity", Names.CLUSTER, "Specifies the computer account.")
                        .at(0)
                        .required()
                        .list()
                        .piped(Kind.COMPUTER_ACCOUNT));
    }

    static Parameter enabledParameter() {
        return Truth.parameter("Enabled", "Specifies whether the account is enabled.");
    }

    /// Returns the commands for `-Enabled` of a cmdlet that changes accounts, or none if it is omitted.
    static List<Command> setEnabled(Call call) {
        Boolean enabled = Truth.of(call, "Enabled");
        if (enabled == null) {
            return List.of();
        }
        AccountAction action = enabled ? AccountAction.ENABLE : AccountAction.DISABLE;
        return call.texts("Identity").stream()
                .flatMap(identity -> change(call, identity, action).stream())
                .toList();
    }

    private static Optional<Command> change(Call call, String identity, AccountAction action) {
        ComputerObject object =
                ComputerObject.find(call.state(), identity).orElseGet(() -> ComputerObject.require(call, identity));
        if (!isChangeable(object)) {
            if (action == AccountAction.ENABLE) {
                return Optional.empty();
            }
            throw call.notSupported(
                    "Changing the account of " + object.name(), "Specify a cluster or a Replica Broker in a domain.");
        }
        if (object.account().canAuthenticate() && (action == AccountAction.DISABLE || action == AccountAction.DELETE)) {
            call.warn(
                    "In this simulator, the network name fails immediately. On Windows, it can stay online until it is restarted or moved, and live migration can fail without the account of the cluster.");
        }
        return Optional.of(new DirectoryCommand.ChangeClusterAccount(object.name(), action));
    }

    private static boolean isChangeable(ComputerObject object) {
        return object.isInDomain()
                && !(object.computer() instanceof Computer.Server || object.computer() instanceof Computer.FileServer);
    }

    private static List<Command> create(Call call) {
        String name = call.newName("Name").orElseThrow();
        Optional<ComputerObject> known = ComputerObject.find(call.state(), name);
        if (known.filter(object -> !isChangeable(object)).isPresent()) {
            throw call.notSupported(
                    "Creating an account for " + name, "Specify a cluster or a Replica Broker in a domain.");
        }
        if (known.filter(object -> object.account().exists()).isEmpty()) {
            call.warn(
                    "Permissions on a new account are not simulated. On Windows, also give the cluster's account Full control of it.");
        }
        boolean disabled = Boolean.FALSE.equals(Truth.of(call, "Enabled"));
        return List.of(new DirectoryCommand.ChangeClusterAccount(
                known.map(ComputerObject::name).orElse(name),
                disabled ? AccountAction.CREATE_DISABLED : AccountAction.CREATE));
    }
}
