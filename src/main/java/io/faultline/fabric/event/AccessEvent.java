package io.faultline.fabric.event;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.ClusterAccount;
import io.faultline.fabric.host.CustomFirewallRule;
import io.faultline.fabric.host.HostCertificate;
import org.jspecify.annotations.Nullable;

/// A cluster account, a permission or a certificate changed, or the access to a witness did.
public sealed interface AccessEvent extends Event {

    /// A computer account was created, changed, deleted or restored.
    ///
    /// @param cluster the cluster that uses the account for itself or its broker, if any
    record ClusterAccountSet(@Nullable ClusterId cluster, ClusterAccount computerAccount) implements AccessEvent {}

    record ClusterShareAccessSet(ClusterId cluster, String sharePath, boolean granted) implements AccessEvent {}

    /// The witness works, but no active node can use it any more.
    record WitnessAccessLost(ClusterId cluster, boolean accessDenied) implements AccessEvent {}

    /// The witnesses that a cluster no longer uses were repaired.
    ///
    /// @param witnessConnections whether the nodes' connections were repaired, and not the witnesses themselves
    record FormerWitnessesRepaired(ClusterId cluster, boolean witnessConnections) implements AccessEvent {}

    /// A new certificate is in the Personal store of the host. Hyper-V does not use it yet.
    record CertificateIssued(HostId host, HostCertificate certificate) implements AccessEvent {}

    record FirewallRuleSet(CustomFirewallRule firewallRule) implements AccessEvent {}
}
