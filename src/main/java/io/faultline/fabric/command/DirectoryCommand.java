package io.faultline.fabric.command;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.CustomFirewallRule;
import io.faultline.fabric.host.RegistryValue;
import io.faultline.fabric.host.WindowsFeature;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Accounts of hosts in Active Directory, their roles and features, and where the administrator signs in.
public sealed interface DirectoryCommand extends Command {
    /// `Set-ADComputer -Add`, `-Remove`, `-Replace`, `-Clear` of msDS-AllowedToDelegateTo
    record SetDelegation(HostId host, Change change, List<String> services) implements DirectoryCommand {
        public SetDelegation {
            services = List.copyOf(services);
        }
    }

    /// What `Set-ADComputer` does with an attribute.
    enum Change {
        ADD("Add"),
        REMOVE("Remove"),
        REPLACE("Replace"),
        CLEAR("Clear");

        private final String label;

        Change(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }

    /// `Set-ADAccountControl -TrustedToAuthForDelegation`
    record SetProtocolTransition(HostId host, boolean on) implements DirectoryCommand {}

    /// Allows or forbids resource-based delegation from a host to a file server.
    record SetSmbDelegation(HostId host, String server, boolean allowed) implements DirectoryCommand {}

    /// `klist purge -li 0x3e7` on the host
    ///
    /// @param host none means where the console is
    record PurgeTickets(@Nullable HostId host) implements DirectoryCommand {}

    /// `Set-CredentialGuard`, our own: the policy; it counts from the next start of the host on.
    record SetCredentialGuard(HostId host, boolean on) implements DirectoryCommand {}

    /// `Invoke-Fault -LogonRight`, `Repair-Fault -LogonRight`: a group policy that forgets NT VIRTUAL MACHINE\Virtual
    /// Machines
    record SetLogonRight(HostId host, boolean granted) implements DirectoryCommand {}

    /// `Install-WindowsFeature`, `Uninstall-WindowsFeature`
    ///
    /// @param restart whether the host restarts if a change is pending afterwards
    record ChangeFeatures(HostId host, List<WindowsFeature> features, boolean install, boolean restart)
            implements DirectoryCommand {
        public ChangeFeatures {
            features = List.copyOf(features);
        }
    }

    /// `Set-ItemProperty`, on the host where the console is
    record SetRegistryValue(RegistryValue value) implements DirectoryCommand {}

    /// `Remove-ItemProperty`, on the host where the console is
    record RemoveRegistryValue(String key, String name) implements DirectoryCommand {}

    /// `Add-Computer`
    ///
    /// @param domain  its DNS name, or "workgroup"
    /// @param restart whether the host restarts to complete the change
    record JoinDomain(HostId host, String domain, boolean restart) implements DirectoryCommand {}

    /// Changes the computer object of a cluster or a Replica Broker.
    record ChangeClusterAccount(String name, AccountAction action) implements DirectoryCommand {}

    /// What an administrator does with a computer object.
    enum AccountAction {
        CREATE,
        CREATE_DISABLED,
        ENABLE,
        DISABLE,
        DELETE,
        RESTORE
    }

    /// `Repair-ClusterNameAccount`
    record RepairClusterAccount(ClusterId cluster) implements DirectoryCommand {}

    /// `Grant-SmbShareAccess` or `Revoke-SmbShareAccess` for the account of a cluster
    record SetClusterShareAccess(ClusterId cluster, String server, String share, boolean granted)
            implements DirectoryCommand {}

    /// `Get-Certificate`, on the host where the console is
    record RequestCertificate() implements DirectoryCommand {}

    /// `-CertificateThumbprint` with a certificate that the host does not use yet
    record SelectCertificate(HostId host, String thumbprint) implements DirectoryCommand {}

    /// `Enter-PSSession`
    ///
    /// @param credSsp `-Authentication CredSSP`
    record EnterSession(HostId host, boolean credSsp) implements DirectoryCommand {}

    /// `Exit-PSSession`
    record LeaveSession() implements DirectoryCommand {}

    /// `mstsc /v:HV01`
    record SignIn(HostId host) implements DirectoryCommand {}

    /// `logoff`
    record SignOut() implements DirectoryCommand {}

    /// `New-NetFirewallRule`, or a change of such a rule
    record SetFirewallRule(CustomFirewallRule rule) implements DirectoryCommand {}
}
