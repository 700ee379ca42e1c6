package io.faultline.planning.runbook.setup;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.runbook.RunbookContext;

/// Says how to make the required changes to Active Directory, which the simulator does not have.
record ActiveDirectorySteps(RunbookContext context) {
    private static final String FIND_LINK = """
            Get-ADReplicationSiteLink -Filter * | Format-Table Name, SitesIncluded, ReplicationFrequencyInMinutes
            $link = Get-ADReplicationSiteLink -Identity (Read-Host 'Link between the two sites') -Properties options
            """;

    private static final String NEW_SITE = """
            $site = Read-Host 'Name of the new Active Directory site'
            New-ADReplicationSite -Name $site
            New-ADReplicationSubnet -Name (Read-Host 'Its subnet, such as 10.2.0.0/24') -Site $site
            Set-ADReplicationSiteLink -Identity (Read-Host 'Site link, such as DEFAULTIPSITELINK') -SitesIncluded @{ Add = $site }
            """;

    /// Returns the instruction for a change, with a trailing space; empty if it does not concern Active Directory.
    String instruction(Change change) {
        if (change.kind() == ChangeKind.SITE_LINK) {
            return "Run this as an Enterprise Admin, and keep the link's schedule open at all hours. "
                    + (change.values().get(ScenarioField.SITE_LINK_INTERVAL).isPresent()
                            ? ""
                            : "Connection objects that were created manually do not inherit this setting. ");
        }
        return addsController(change)
                ? "Install a new VM there, join it to the domain, and run this in it"
                        + (isRemote(change) ? " as an Enterprise Admin. Leave out what exists of the site. " : ". ")
                        + "It becomes a global catalog and restarts. Add it to the DNS servers of the hosts, VMs and DHCP scopes, and check it with dcdiag. "
                : "";
    }

    /// Returns the commands for a change; empty if it does not concern Active Directory.
    String commands(Change change) {
        if (change.kind() == ChangeKind.SITE_LINK) {
            return FIND_LINK + "Set-ADReplicationSiteLink -Identity $link "
                    + change.values()
                            .get(ScenarioField.SITE_LINK_INTERVAL)
                            .map(interval -> "-ReplicationFrequencyInMinutes " + interval.toMinutes())
                            .orElse("-Replace @{ options = $link.options -bor 1 }")
                    + "\nrepadmin /replsummary";
        }
        return addsController(change)
                ? "Install-WindowsFeature -Name AD-Domain-Services -IncludeManagementTools\n"
                        + (isRemote(change) ? NEW_SITE : "")
                        + "Install-ADDSDomainController -DomainName $env:USERDNSDOMAIN -InstallDns"
                        + (isRemote(change) ? " -SiteName $site" : "")
                : "";
    }

    private boolean addsController(Change change) {
        return change.kind() == ChangeKind.SECOND_INSTANCE
                && change.replicatedWorkloads().stream().anyMatch(this::isDomainControllers);
    }

    private boolean isRemote(Change change) {
        return change.replicatedWorkloads().stream()
                .filter(this::isDomainControllers)
                .anyMatch(group ->
                        context.design().groups().get(group).technologies().get(Need.SITE_DISASTER)
                                == Technology.APPLICATION_AVAILABILITY);
    }

    private boolean isDomainControllers(int group) {
        return context.design().groups().get(group).kind() == Workload.Kind.DOMAIN_CONTROLLER;
    }
}
