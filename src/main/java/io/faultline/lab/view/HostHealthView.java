package io.faultline.lab.view;

import io.faultline.connectivity.FileShare;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.HostCertificate;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.HostFirewall;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.Volume;
import java.util.List;
import java.util.function.Predicate;

/// What works and what is broken, as seen from one host. Public API of every lab, as [LabView] is.
///
/// @param partitioned    whether a network partition separates it from another node of its cluster
/// @param witnessBlocked whether its own path to the witness is cut
/// @param logonRight     whether VMs have the right to log on as a service
/// @param certificate    `Valid`, `Missing`, or the flaw of its replication certificate
/// @param brokerDenied   whether its cluster cannot create the computer account of a Replica Broker
/// @param faultyNetworks its networks that are down, lose packets or add latency
/// @param lostVolumes    volumes that have failed, or to which it has no path or no permission
/// @param fullVolumes    the full volumes of the whole environment
/// @param persistentIscsi whether all of its iSCSI sessions return after a restart
public record HostHealthView(
        boolean partitioned,
        boolean witnessBlocked,
        boolean updatesFail,
        boolean migrationPortOpen,
        boolean logonRight,
        String certificate,
        boolean httpsInspected,
        boolean brokerDenied,
        List<String> faultyNetworks,
        List<String> faultyDrives,
        List<String> lostVolumes,
        List<String> fullVolumes,
        boolean persistentIscsi) {

    static HostHealthView of(FabricState state, Host host) {
        HostId id = host.id();
        Node node = host.node();
        var witness = node == null ? null : state.clusterOf(id).quorum().witness();
        var replica = state.replicas().ground();
        return new HostHealthView(
                node != null
                        && state.clusterOf(id).nodes().stream()
                                .anyMatch(other ->
                                        state.isNode(other) && state.node(other).side() != node.side()),
                witness != null && witness.unreachedBy().contains(id),
                host.software().failsNext(),
                new HostFirewall(state, host.id()).allowsMigration(),
                state.directory().account(id).logonRight(),
                replica.certificate(id)
                        .map(held -> held.flaw() == HostCertificate.Flaw.NONE
                                ? "Valid"
                                : held.flaw().toString())
                        .orElse("Missing"),
                replica.inspected(),
                node != null && replica.brokerDenied().contains(node.cluster()),
                host.nics().stream()
                        .map(nic -> state.network(nic.network()))
                        .filter(network -> !network.up()
                                || network.line().lossPercent() > 0
                                || network.line().latencyMillis() > 0)
                        .map(network -> network.id().name())
                        .toList(),
                state.storage().drives().stream()
                        .filter(drive -> drive.condition() != DriveCondition.WORKING
                                && !drive.replaced()
                                && drive.host().equals(id))
                        .map(drive -> drive.id().name())
                        .toList(),
                volumes(
                        state,
                        volume -> volume.trouble().lost()
                                || !volume.trouble().hasPath(id)
                                || (volume.trouble().denied().contains(id)
                                        && !FileShare.isUnusedNewShare(state, volume))),
                volumes(state, volume -> volume.trouble().full()),
                host.software().initiator().temporary().isEmpty());
    }

    private static List<String> volumes(FabricState state, Predicate<Volume> filter) {
        return state.volumes().stream()
                .filter(filter)
                .map(volume -> volume.id().name())
                .toList();
    }
}
