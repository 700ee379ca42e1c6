package io.faultline.planning.runbook;

import java.time.Duration;
import java.util.stream.Stream;

/// The PowerShell functions that all procedures share.
final class SessionFunctions {

    /// `-Name` takes wildcards, so it only narrows the search. A host that is down must not hide the VMs of the others.
    private static final String FIND_VM = """
            function Find-VM($Name, $Hosts, [switch]$NoReplica, [switch]$Optional) {
                $found = @(Get-VM -ComputerName $Hosts -Name ($Name -replace '\\W', '?') -ErrorAction SilentlyContinue |
                    Where-Object { $_.Name -ceq $Name -and -not ($NoReplica -and $_.ReplicationMode -eq 'Replica') })
                if ($found.Count -gt 1) { throw "Several VMs on $Hosts have this name." }
                if ($found) { $found[0] } elseif (-not $Optional) { throw "Not found on $Hosts, or its host does not answer." }
            }""";

    private static final String FOR_EACH_VM = """
            function Invoke-ForEachVM($Names, $Action, [switch]$ContinueOnError) {
                $failed = @()
                foreach ($name in $Names) {
                    try { & $Action; Write-Host "OK: $name" } catch { Write-Host "FAILED: $name"; $failed += "$name ($_)" }
                    if ($failed -and -not $ContinueOnError) { throw "Failed for: $failed. Stopped before the next VM." }
                }
                if ($failed) { throw "Failed for: $($failed -join '; ')" }
            }""";

    private static final String WAIT_UNTIL = """
            function Wait-Until($What, $Condition, $Minutes, $Since = (Get-Date), $PollSeconds = 15) {
                while (-not (& $Condition)) {
                    if ((Get-Date) -gt $Since.AddMinutes($Minutes)) { throw "Timed out waiting for $What." }
                    Start-Sleep -Seconds $PollSeconds
                }
            }""";

    /// Refuses a session in which [#step()] has not run.
    static final String GUARD = "if (-not $prepared) { throw 'Prepare the session first.' }";

    private SessionFunctions() {}

    /// Returns the step that defines the functions. It is the same in all procedures, so the document has it once.
    static StepPlan step() {
        StepPlan step = new StepPlan("Prepare the session", "A new PowerShell session");
        step.text().keepVariables();
        Stream.of(FIND_VM, FOR_EACH_VM, WAIT_UNTIL, "$prepared = $true").forEach(step::run);
        return step.expect("No error. This step changes nothing on the hosts.", _ -> true);
    }

    /// Returns whether a script calls one of the functions.
    static boolean areUsedBy(String script) {
        return Stream.of(FIND_VM, FOR_EACH_VM, WAIT_UNTIL)
                .anyMatch(text -> script.contains(text.substring("function ".length(), text.indexOf('('))));
    }

    /// Returns the statement that waits for a condition and fails after the limit.
    static String waitUntil(String what, String condition, Duration limit) {
        return "Wait-Until " + PowerShellText.literal(what) + " " + PowerShellText.inline(condition) + " -Minutes "
                + limit.toMinutes();
    }
}
