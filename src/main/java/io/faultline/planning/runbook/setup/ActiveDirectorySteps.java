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
    private static final String LINK =
            "As an Enterprise Admin, find the link between the two sites with Get-ADReplicationSiteLink -Filter *, and run ";

    /// Returns the instruction for a change, with a trailing space; empty if it does not concern Active Directory.
    String instruction(Change change) {
        if (change.kind() == ChangeKind.SITE_LINK) {
            return change.values()
                            .get(ScenarioField.SITE_LINK_INTERVAL)
                            .map(interval ->
                                    LINK + "Set-ADReplicationSiteLink -Identity 'LINK' -ReplicationFrequencyInMinutes "
                                            + interval.toMinutes() + " with its name. ")
                            .orElse(LINK + "$link = Get-ADReplicationSiteLink -Identity 'LINK' -Properties options; "
                                    + "Set-ADReplicationSiteLink -Identity $link -Replace @{ options = $link.options -bor 1 } with its name. "
                                    + "Connection objects that were created manually do not inherit this setting. ")
                    + "Keep the link's schedule open at all hours, and check the largest delta with repadmin /replsummary. ";
        }
        if (change.kind() != ChangeKind.SECOND_INSTANCE
                || change.replicatedWorkloads().stream().noneMatch(this::isDomainControllers)) {
            return "";
        }
        boolean remote = change.replicatedWorkloads().stream()
                .filter(this::isDomainControllers)
                .anyMatch(group ->
                        context.design().groups().get(group).technologies().get(Need.SITE_DISASTER)
                                == Technology.APPLICATION_AVAILABILITY);
        return (remote
                        ? "Create an Active Directory site and its subnets with New-ADReplicationSite and New-ADReplicationSubnet, and add the site to a site link. "
                        : "")
                + "Install a new VM there, and promote it with Install-ADDSDomainController -InstallDns"
                + (remote ? " -SiteName" : "")
                + ", which also makes it a global catalog. Add it to the DNS servers of the hosts, VMs and DHCP scopes, and check it with dcdiag. ";
    }

    private boolean isDomainControllers(int group) {
        return context.design().groups().get(group).kind() == Workload.Kind.DOMAIN_CONTROLLER;
    }
}
