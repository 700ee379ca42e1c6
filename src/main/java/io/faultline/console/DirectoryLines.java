package io.faultline.console;

import io.faultline.console.syntax.Quotes;
import io.faultline.fabric.command.DirectoryCommand;
import io.faultline.fabric.host.Directory;
import java.util.stream.Collectors;

/// Commands about accounts of hosts and about sessions, as lines.
final class DirectoryLines {
    private DirectoryLines() {}

    static String line(DirectoryCommand command) {
        return switch (command) {
            case DirectoryCommand.SetDelegation(var host, var change, var services) ->
                "Set-ADComputer " + q(host) + " -" + change
                        + (change == DirectoryCommand.Change.CLEAR
                                ? " msDS-AllowedToDelegateTo"
                                : " @{'msDS-AllowedToDelegateTo'="
                                        + (services.isEmpty()
                                                ? "@()"
                                                : services.stream()
                                                        .map(Quotes::quote)
                                                        .collect(Collectors.joining(",")))
                                        + "}");
            case DirectoryCommand.SetProtocolTransition(var host, boolean on) ->
                "Set-ADAccountControl " + q(host) + " -TrustedToAuthForDelegation $" + on;
            case DirectoryCommand.SetSmbDelegation(var host, String server, boolean allowed) ->
                (allowed ? "Enable" : "Disable") + "-SmbDelegation -SmbClient " + q(host) + " -SmbServer " + q(server);
            case DirectoryCommand.PurgeTickets(var host) ->
                host == null ? "klist purge -li 0x3e7" : "Clear-HostTicket -Name " + q(host);
            case DirectoryCommand.SetCredentialGuard(var host, boolean on) ->
                "Set-CredentialGuard -Name " + q(host) + " -Enabled $" + on;
            case DirectoryCommand.SetLogonRight(var host, boolean granted) ->
                (granted ? "Repair" : "Invoke") + "-Fault -LogonRight " + q(host);
            case DirectoryCommand.ChangeFeatures(var host, var features, boolean install, boolean restart) ->
                (install ? "Install" : "Uninstall") + "-WindowsFeature -Name "
                        + features.stream().map(Object::toString).collect(Collectors.joining(","))
                        + " -ComputerName " + q(host) + (restart ? " -Restart" : "");
            case DirectoryCommand.SetRegistryValue(var value) ->
                "Set-ItemProperty -Path " + q("HKLM:\\" + value.key()) + " -Name " + q(value.name()) + " -Value "
                        + (value.data().isEmpty()
                                ? "@()"
                                : value.data().stream().map(Quotes::quote).collect(Collectors.joining(",")))
                        + " -Type " + value.type();
            case DirectoryCommand.RemoveRegistryValue(String key, String name) ->
                "Remove-ItemProperty -Path " + q("HKLM:\\" + key) + " -Name " + q(name);
            case DirectoryCommand.JoinDomain(var host, String domain, boolean restart) ->
                "Add-Computer -ComputerName " + q(host)
                        + (domain.equals(Directory.WORKGROUP) ? " -WorkgroupName " : " -DomainName ") + q(domain)
                        + (restart ? " -Restart" : "");
            case DirectoryCommand.EnterSession(var host, boolean credSsp) ->
                "Enter-PSSession -ComputerName " + q(host) + (credSsp ? " -Authentication CredSSP" : "");
            case DirectoryCommand.ChangeClusterAccount(String name, var action) ->
                switch (action) {
                    case CREATE -> "New-ADComputer -Name " + q(name);
                    case CREATE_DISABLED -> "New-ADComputer -Name " + q(name) + " -Enabled $false";
                    case ENABLE -> "Enable-ADAccount -Identity " + q(name + "$");
                    case DISABLE -> "Disable-ADAccount -Identity " + q(name + "$");
                    case DELETE -> "Remove-ADComputer -Identity " + q(name);
                    case RESTORE -> "Restore-ADObject -Identity " + q(name);
                };
            case DirectoryCommand.RepairClusterAccount(var cluster) ->
                "Repair-ClusterNameAccount -Cluster " + q(cluster);
            case DirectoryCommand.SetFirewallRule(var rule) ->
                "New-NetFirewallRule -Name " + q(rule.name()) + " -DisplayName " + q(rule.displayName())
                        + " -Protocol TCP -LocalPort "
                        + rule.ports().stream().map(String::valueOf).collect(Collectors.joining(",")) + " -Enabled "
                        + (rule.enabled() ? "True" : "False") + " -CimSession " + q(rule.host());
            case DirectoryCommand.SetClusterShareAccess(var cluster, String server, String share, boolean granted) ->
                (granted ? "Grant" : "Revoke") + "-SmbShareAccess -Name " + q(share) + " -AccountName "
                        + q(cluster + "$") + (granted ? " -AccessRight Full" : "") + " -CimSession " + q(server)
                        + " -Force";
            case DirectoryCommand.RequestCertificate() ->
                "Get-Certificate -Template Machine -CertStoreLocation Cert:\\LocalMachine\\My";
            case DirectoryCommand.SelectCertificate(var host, String thumbprint) ->
                "Set-VMReplicationServer -ComputerName " + q(host) + " -CertificateThumbprint '" + thumbprint + "'";
            case DirectoryCommand.LeaveSession() -> "Exit-PSSession";
            case DirectoryCommand.SignIn(var host) -> "mstsc " + Quotes.quote("/v:" + host);
            case DirectoryCommand.SignOut() -> "logoff";
        };
    }

    private static String q(Object name) {
        return Quotes.quote(name.toString());
    }
}
