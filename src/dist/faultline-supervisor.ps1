<#
.SYNOPSIS
Runs the Faultline server, and starts it again after a failure. The task that faultline-task.ps1 installs calls it.

.DESCRIPTION
Task Scheduler's own restart setting ignores the exit code of a program. Ending the task ends this script, so a
deliberate stop is not followed by a restart.
This script has not run on Windows; see "Windows and macOS" in docs/platforms.md.
#>
#Requires -Version 5.1
param([Parameter(Mandatory = $true)] [string] $LogFile, [int] $MaxHeapMB)

Set-StrictMode -Version 2
$ErrorActionPreference = 'Stop'

$program = Join-Path $PSScriptRoot 'faultline.cmd'
$taskFolder = Join-Path $PSScriptRoot 'task'
$errors = Join-Path $taskFolder 'start-errors.txt'
# A startup cache contains code, so the task must not write the one that administrators use.
$env:FAULTLINE_CACHE = Join-Path $taskFolder 'cache'
# Of two Java options, the later one applies. So a system-wide FAULTLINE_OPTS overrides only the default.
$env:FAULTLINE_OPTS = "-XX:MaxRAMPercentage=50 $env:FAULTLINE_OPTS".Trim()
if ($MaxHeapMB) { $env:FAULTLINE_OPTS += " -Xmx${MaxHeapMB}m" }
$command = "/d /s /c `"`"$program`" run --log-file `"$LogFile`" >NUL 2>`"$errors`"`""

$delay = 10
while ($true) {
    $started = Get-Date
    try {
        # Not -Wait, which also waits for the cache training that a crashed server has left behind.
        $server = Start-Process -FilePath $env:ComSpec -ArgumentList $command -NoNewWindow -PassThru
        # Windows PowerShell knows the exit code only if the handle was opened in time.
        $null = $server.Handle
        $server.WaitForExit()
        if ($server.ExitCode -eq 0) { exit 0 }
        $report = @("The server ended with exit code $($server.ExitCode).") +
            @(Get-Content -LiteralPath $errors -ErrorAction SilentlyContinue | Select-Object -Last 50)
    } catch {
        $report = @($_.Exception.Message)
    }
    $ended = Get-Date
    try {
        Set-Content -LiteralPath (Join-Path $taskFolder 'last-failure.txt') -Value (@($ended.ToString('s')) + $report)
    } catch {
        # A full disk must not end the restarts.
        Write-Warning $_.Exception.Message
    }
    if (($ended - $started).TotalMinutes -ge 5) { $delay = 10 }
    Start-Sleep -Seconds $delay
    $delay = [Math]::Min(2 * $delay, 60)
}
