package io.faultline.simulation;

import io.faultline.connectivity.FileShare;
import io.faultline.connectivity.NameDirectory;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.host.CustomFirewallRule;
import io.faultline.fabric.host.HostCertificate;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Dice;
import io.faultline.replica.ReplicaCertificates;
import java.util.List;
import java.util.Optional;

/// Random changes to cluster accounts, share permissions and certificates.
final class AccessSwarm {

    private AccessSwarm() {}

    static Command next(FabricState state, Dice dice, int act, HostId host) {
        boolean coin = dice.roll("access", "coin", act) < 0.5;
        List<HostCertificate> unused = state.directory().access().unusedCertificates();
        if (!unused.isEmpty() && coin) {
            return new DirectoryCommand.SelectCertificate(
                    unused.getFirst().host(), ReplicaCertificates.thumbprint(unused.getFirst()));
        }
        if (!state.isNode(host) || state.directory().session().here() != null) {
            return new DirectoryCommand.RequestCertificate();
        }
        Cluster cluster = state.clusterOf(host);
        List<String> names =
                NameDirectory.networkNames(state).map(NameDirectory::name).toList();
        DirectoryCommand.AccountAction[] actions = DirectoryCommand.AccountAction.values();
        FileShare share = FileShare.all(state).stream().findFirst().orElse(new FileShare("FS1", "Witness", null));
        return switch (dice.roll("access", "kind", act, 6)) {
            case 0 -> new DirectoryCommand.RepairClusterAccount(cluster.id());
            case 1 ->
                act % 4 == 0
                        ? new DirectoryCommand.SetFirewallRule(
                                new CustomFirewallRule(host, "Own", "Own", List.of(80, 6600), coin))
                        : new DirectoryCommand.SetClusterShareAccess(cluster.id(), share.server(), share.name(), coin);
            case 2 ->
                new DirectoryCommand.SelectCertificate(host, coin ? "00" : ReplicaCertificates.thumbprint(state, host));
            default ->
                new DirectoryCommand.ChangeClusterAccount(
                        names.get(dice.roll("access", "name", act, names.size())),
                        actions[dice.roll("access", "action", act, actions.length)]);
        };
    }

    /// Returns the next step of replacing a failed witness and repairing it afterwards.
    static Optional<Command> replaceFailedWitness(FabricState state) {
        for (Cluster cluster : state.clusters()) {
            if (!cluster.quorum().former().stream().allMatch(Witness::online)) {
                return Optional.of(new Incident.RepairWitness(cluster.id()));
            }
            if (cluster.up() && cluster.quorum().failure() != null) {
                return Optional.of(new OperatorCommand.SetQuorum(
                        cluster.id(), new Witness(Witness.Kind.FILE_SHARE, "\\\\FS2\\Spare", true), false));
            }
        }
        return Optional.empty();
    }
}
