# Runs the collector against the stand-in modules, and writes one file for each scenario to $Folder.
param([string] $Script, [string] $Folder)

$ErrorActionPreference = 'Stop'
$ProgressPreference = 'SilentlyContinue'
$estates = & "$PSScriptRoot/Estates.ps1"
Get-ChildItem "$PSScriptRoot/modules/*.psm1" | ForEach-Object { Import-Module $_.FullName }
$env:USERNAME = 'mrossi'
$env:USERDOMAIN = 'FABRIKAM'
# The stand-ins need no compatibility session, so the collector may use them on Windows too.
$env:OS = ''

function Invoke-Scenario($Estate, $File, $Arguments = @{}) {
    $global:Estate = $estates[$Estate]
    $global:Seconds = 0
    $env:COMPUTERNAME = $global:Estate.Computer
    & $Script @Arguments -Path "$Folder/$File.json" 3> "$Folder/$($File -replace '/')-warnings.txt" 6> $null
}

# The collector must not rely on the caller's preference.
$ErrorActionPreference = 'Continue'
Invoke-Scenario pooled 's2d-cluster'
Invoke-Scenario san 'san-cluster' @{ Cluster = 'TRN-CLU' }
Invoke-Scenario san 'san-cluster-anonymized' @{ Cluster = 'TRN-CLU'; Anonymize = $true } |
    ForEach-Object { "$($_.Replacement)=$($_.Name)" } | Set-Content "$Folder/replacements.txt"
Invoke-Scenario standalone 'standalone-host'
Invoke-Scenario standalone 'unreachable-host' @{ ComputerName = 'SHOP', 'GONE' }
Set-Content "$Folder/existing.json" 'kept' -NoNewline
try { Invoke-Scenario standalone 'existing' } catch { Set-Content "$Folder/refusal.txt" $_.Exception.Message }

# A file that an interrupted run left empty is used.
$null = New-Item "$Folder/recovery-cluster.json"
Invoke-Scenario recovery 'recovery-cluster'

Set-Content "$Folder/first.key" 'an-invented-key-for-these-tests-only'
Set-Content "$Folder/copy.key" "an-invented-key-for-these-tests-only`r`n" -Encoding Unicode
Set-Content "$Folder/other.key" 'another-invented-key-for-these-tests'
Set-Content "$Folder/short.key" 'secret'
$null = Invoke-Scenario san 'san-keyed' @{ Cluster = 'TRN-CLU'; KeyFile = "$Folder/first.key" }
$null = Invoke-Scenario recovery 'recovery-keyed' @{ KeyFile = "$Folder/copy.key" }
$null = Invoke-Scenario recovery 'recovery-other-key' @{ KeyFile = "$Folder/other.key" }
foreach ($keyFile in "$Folder/short.key", "$Folder/missing.key", '') {
    try { Invoke-Scenario standalone 'bad-key' @{ KeyFile = $keyFile } } catch { Add-Content "$Folder/bad-key.txt" $_.Exception.Message }
}
# This cluster does not exist, so the error shows that the path is checked before the first query.
try { Invoke-Scenario standalone 'missing/file' @{ Cluster = 'NONE' } } catch { Set-Content "$Folder/unwritable.txt" $_.Exception.Message }

$env:OS = 'Windows_NT'
try { Invoke-Scenario pooled 'powershell7' } catch { Set-Content "$Folder/powershell7.txt" $_.Exception.Message }
$env:OS = ''
$estates.pooled.Flattened = $true
Invoke-Scenario pooled 'flattened'
$estates.pooled.Flattened = $false

Invoke-Scenario pooled 'sampled' @{ SampleMinutes = 60 }
$null = Invoke-Scenario pooled 'sampled-anonymized' @{ SampleMinutes = 20; Anonymize = $true }
try { Invoke-Scenario pooled 'too-short' @{ SampleMinutes = 9 } } catch { Set-Content "$Folder/too-short.txt" $_.Exception.Message }
$counters = $estates.pooled.Counters
$estates.pooled.Counters = { @{ 'D:-Images-setup.iso' = 1 } }
try { Invoke-Scenario pooled 'no-counters' @{ SampleMinutes = 60 } } catch { Set-Content "$Folder/no-counters.txt" "$global:Seconds s: $_" }
$estates.pooled.Counters = { @{ 'C:-ClusterStorage-Fast-ADDS-2-os.vhdx' = 1; 'C:-ClusterStorage-Fast-LEDGER-os.vhdx' = 0 } }
Invoke-Scenario pooled 'some-counters' @{ SampleMinutes = 10 }
$estates.pooled.Counters = $counters
# The copy is what a process leaves that is killed in the fifth interval.
$global:WhileSleeping = {
    if ($global:Seconds -gt 1200) {
        Copy-Item "$Folder/stopped.json" "$Folder/killed.json"
        throw 'Stopped'
    }
}
try { Invoke-Scenario pooled 'stopped' @{ SampleMinutes = 60 } } catch { if ("$_" -ne 'Stopped') { throw } }

& "$PSScriptRoot/Get-ScriptFacts.ps1" $Script $Folder
