# Runs the first steps of a failover twice against stub cmdlets. VM02 has no replica, and PowerCLI hides Get-VM.
param($Steps)
$global:replicas = 'VM01', 'VM03', 'VM04', 'VM05', 'VM06' |
    ForEach-Object { [pscustomobject]@{ Name = $_; State = 'Off'; ReplicationState = 'Replicating'; Heartbeat = $null } }
New-Module -Name Hyper-V {
    function Get-VM($Name) { $global:replicas | Where-Object Name -like $Name }
    function Get-VMReplication {}
    function Start-VMFailover($VM) {
        if ($VM.ReplicationState -ne 'Replicating') { throw 'Failed over twice.' }
        $VM.ReplicationState = 'FailedOverWaitingCompletion'
    }
    function Start-VM($VM) { $VM.State = 'Running'; $VM.Heartbeat = 'OkApplicationsHealthy' }
} | Import-Module
function Get-VM { throw 'PowerCLI was called.' }
function Read-Host { 'YES' }

$session, $select, $failOver, $wait = Get-Content -Raw -LiteralPath $Steps | ConvertFrom-Json
Invoke-Expression $session
Invoke-Expression $select
foreach ($step in $failOver, $failOver, $wait) {
    try { Invoke-Expression $step } catch { "$_" }
}
"Running: $(($replicas | Where-Object State -eq 'Running').Name)"
