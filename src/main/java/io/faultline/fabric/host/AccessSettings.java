package io.faultline.fabric.host;

import io.faultline.fabric.ClusterId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The cluster accounts, share permissions and certificates that differ from a healthy environment's.
///
/// @param unusedCertificates those in the Personal store of a host that Hyper-V Replica is not set to use
/// @param shares those that were created, reconfigured or removed; their own rules replace `denials`
public record AccessSettings(
        List<ClusterAccount> accounts,
        List<ShareDenial> denials,
        List<HostCertificate> unusedCertificates,
        List<SmbShare> shares,
        List<CustomFirewallRule> firewallRules) {

    public static final AccessSettings DEFAULT = new AccessSettings(List.of(), List.of(), List.of());

    /// A share on which the account of a cluster has no permission.
    public record ShareDenial(SharePath share, ClusterId cluster) {}

    public AccessSettings {
        accounts = List.copyOf(accounts);
        denials = List.copyOf(denials);
        unusedCertificates = List.copyOf(unusedCertificates);
        shares = List.copyOf(shares);
    }

    public AccessSettings(
            List<ClusterAccount> accounts, List<ShareDenial> denials, List<HostCertificate> unusedCertificates) {
        this(accounts, denials, unusedCertificates, List.of());
    }

    /// Returns the share in which a UNC path lies, even if it was removed.
    public Optional<SmbShare> findShare(String path) {
        return shares.isEmpty()
                ? Optional.empty()
                : shares.stream().filter(share -> share.contains(path)).findFirst();
    }

    /// Adds a share, or replaces the one with its path.
    public AccessSettings with(SmbShare share) {
        List<SmbShare> next = new ArrayList<>(shares);
        next.replaceAll(other -> other.contains(share.path()) ? share : other);
        if (!next.contains(share)) {
            next.add(share);
        }
        return new AccessSettings(accounts, denials, unusedCertificates, next, firewallRules);
    }

    /// Returns the account of a cluster or broker that is known to exist.
    public ClusterAccount account(String name) {
        for (ClusterAccount account : accounts) {
            if (account.name().equalsIgnoreCase(name)) {
                return account;
            }
        }
        return ClusterAccount.inUse(name);
    }

    public AccessSettings with(ClusterAccount account) {
        List<ClusterAccount> next = new ArrayList<>(accounts);
        next.removeIf(other -> other.name().equalsIgnoreCase(account.name()));
        if (!account.canAuthenticate()) {
            next.add(account);
        }
        return new AccessSettings(next, denials, unusedCertificates, shares, firewallRules);
    }

    public boolean permits(ClusterId cluster, String path) {
        return denials.isEmpty()
                || SharePath.parse(path)
                        .filter(share -> denials.contains(new ShareDenial(share, cluster)))
                        .isEmpty();
    }

    public AccessSettings withPermission(ClusterId cluster, String path, boolean granted) {
        var denial = new ShareDenial(SharePath.parse(path).orElseThrow(), cluster);
        List<ShareDenial> next = new ArrayList<>(denials);
        next.remove(denial);
        if (!granted) {
            next.add(denial);
        }
        return new AccessSettings(accounts, next, unusedCertificates, shares, firewallRules);
    }

    public AccessSettings withUnusedCertificates(List<HostCertificate> next) {
        return new AccessSettings(accounts, denials, next, shares, firewallRules);
    }

    public AccessSettings(
            List<ClusterAccount> accounts,
            List<ShareDenial> denials,
            List<HostCertificate> unusedCertificates,
            List<SmbShare> shares) {
        this(accounts, denials, unusedCertificates, shares, List.of());
    }

    /// Adds a firewall rule, or replaces the one with its name.
    public AccessSettings with(CustomFirewallRule rule) {
        List<CustomFirewallRule> next = new ArrayList<>(firewallRules);
        next.removeIf(other -> other.host().equals(rule.host()) && other.name().equalsIgnoreCase(rule.name()));
        next.add(rule);
        return new AccessSettings(accounts, denials, unusedCertificates, shares, List.copyOf(next));
    }
}
