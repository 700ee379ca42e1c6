package io.faultline.planning.runbook.setup;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.HostId;
import io.faultline.planning.runbook.PowerShellText;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.StepPlan;
import java.util.List;

/// Checks the virtual switches of every host that may have to run the VMs.
final class VirtualSwitchStep {

    private VirtualSwitchStep() {}

    static StepPlan of(RunbookContext context, BlueprintTree start) {
        start.at("defaults").at("host").putList("switches", "vSwitch");
        List<HostId> hosts = context.productionHosts().stream()
                .flatMap(host -> context.peers(host).stream())
                .distinct()
                .toList();
        List<HostId> all = context.hosts(_ -> true);
        List<HostId> recovery =
                all.stream().filter(host -> !hosts.contains(host)).toList();
        StepPlan step = new StepPlan("Check the virtual switches", RunbookContext.hostNames(all))
                .note(
                        "A VM can only move to a host that has a switch of the same name. Also compare the VLANs of the uplinks.")
                .hosts(hosts)
                .run("""
                        $needed = @(Get-VM -ComputerName $hosts | Get-VMNetworkAdapter | Where-Object SwitchName | ForEach-Object { $_.SwitchName })
                        if (-not $needed) { $needed = @(Get-VMSwitch -ComputerName $hosts -SwitchType External | ForEach-Object { $_.Name }) }
                        if (-not $needed) { throw 'No host has an external virtual switch.' }
                        $missing = @(foreach ($computer in $hosts) {
                            $present = @(Get-VMSwitch -ComputerName $computer | ForEach-Object { $_.Name })
                            $needed | Sort-Object -Unique | Where-Object { $present -notcontains $_ } | ForEach-Object { "$_ on $computer" }
                        })
                        if ($missing) { throw "Missing virtual switches: $($missing -join ', ')" }""");
        if (!recovery.isEmpty()) {
            step.note(
                            "A Replica server or other recovery host needs an external switch. Its name can differ from production, but not within a cluster.")
                    .run("$recoveryHosts = " + PowerShellText.array(recovery))
                    .run("""
                            $missing = @(foreach ($computer in $recoveryHosts) {
                                if (-not (Get-VMSwitch -ComputerName $computer | Where-Object SwitchType -eq 'External')) { $computer }
                            })
                            if ($missing) { throw "No external virtual switch on: $($missing -join ', ')" }""");
        }
        return step.expect(
                "Each production host has the switches that the VMs use or, without VMs, the same external switches."
                        + (recovery.isEmpty() ? "" : " Each recovery host has an external switch."),
                "Hosts",
                all,
                (state, host) ->
                        !state.host(host).software().hyperV().virtualSwitches().isEmpty());
    }
}
