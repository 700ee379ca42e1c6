function Get-Service {
    [CmdletBinding()] param([ValidateSet('ClusSvc')] [string] $Name)
    if ($global:Estate.Cluster -and (Get-StandInHost $env:COMPUTERNAME)) { [pscustomobject]@{ Status = 'Running' } }
    else { Write-Error "Cannot find any service with service name '$Name'." }
}

# The clock advances only while the collector sleeps.
function Get-Date { [datetime]::new(2026, 3, 2, 8, 0, 0, [DateTimeKind]::Utc).AddSeconds($global:Seconds) }

function Start-Sleep([int] $Seconds) {
    $global:Seconds += $Seconds
    if ($global:WhileSleeping) { & $global:WhileSleeping }
}

function Get-KvpItem($Name, $Data) {
    '<INSTANCE CLASSNAME="Msvm_KvpExchangeDataItem"><PROPERTY NAME="Caption" TYPE="string"></PROPERTY>' +
        "<PROPERTY NAME=`"Data`" TYPE=`"string`"><VALUE>$Data</VALUE></PROPERTY>" +
        "<PROPERTY NAME=`"Name`" TYPE=`"string`"><VALUE>$Name</VALUE></PROPERTY></INSTANCE>"
}

function Get-CimInstance {
    [CmdletBinding()] param([Parameter(Mandatory)] [string] $ClassName, [string] $Namespace = 'root/cimv2', [string[]] $ComputerName,
        [uint32] $OperationTimeoutSec)
    if (-not (Test-StandInQuery $PSCmdlet "$ClassName $ComputerName" "$ComputerName")) { return }
    $found = Get-StandInHost "$ComputerName"
    switch ("${Namespace}:$ClassName") {
        'root/cimv2:Win32_OperatingSystem' { [pscustomobject]@{ Caption = $found.Caption; BuildNumber = "$($found.Build)" } }
        'root/cimv2:Win32_ComputerSystem' { [pscustomobject]@{ PartOfDomain = [bool] $found.Domain; Domain = $found.Domain } }
        'root/cimv2:Win32_Processor' {
            foreach ($socket in 1..$(if ($global:Estate.Cluster) { 2 } else { 1 })) {
                [pscustomobject]@{
                    Name = $found.Processor; Description = $found.Signature
                    NumberOfCores = [uint32] 16; NumberOfLogicalProcessors = [uint32] 32
                }
            }
        }
        'root/virtualization/v2:Msvm_KvpExchangeComponent' {
            foreach ($vm in $global:Estate.VMs | Where-Object { $_.On -eq $found.Name -and $_.System }) {
                $items = (Get-KvpItem 'FullyQualifiedDomainName' "$($vm.Name).corp.fabrikam.example"), (Get-KvpItem 'OSName' $vm.System)
                [pscustomobject]@{ SystemName = "$($vm.Id)".ToUpperInvariant(); GuestIntrinsicExchangeItems = $items }
            }
        }
        'root/cimv2:Win32_PerfRawData_HvStats_HyperVHypervisorLogicalProcessor' {
            $found.Samples = $found.Samples % 2 + 1
            foreach ($name in 'Hv LP 0', '_Total') {
                [pscustomobject]@{
                    Name = $name; PercentTotalRunTime = [uint64] (2e15 + $found.Samples * 35e8)
                    PercentIdleTime = [uint64] (3e16 + $found.Samples * 65e8)
                }
            }
        }
        'root/cimv2:Win32_PerfRawData_Counters_HyperVVirtualStorageDevice' {
            $counters = & $global:Estate.Counters $found.Name ($global:Seconds / 300)
            foreach ($name in $counters.Keys) {
                [pscustomobject]@{
                    Name = $name; WriteBytesPersec = [uint64] (300MB * $counters[$name])
                    Timestamp_PerfTime = [uint64] (1e7 * (86400 + $global:Seconds)); Frequency_PerfTime = [uint64] 1e7
                }
            }
        }
        'root/MSCluster:MSCluster_DiskPartition' {
            foreach ($drive in $global:Estate.Cluster.Disks) {
                [pscustomobject]@{ Path = $drive; MountPoints = @($drive); TotalSize = [uint32] 1048576 }
            }
        }
        default { throw 'Invalid class.' }
    }
}

function Get-NetAdapter {
    [CmdletBinding()] param([switch] $Physical, [Parameter(Mandatory)] [string] $CimSession)
    if (-not (Test-StandInQuery $PSCmdlet "Get-NetAdapter $CimSession" $CimSession)) { return }
    [pscustomobject]@{ Status = 'Disconnected'; Speed = [uint64] 100e9 }
    (Get-StandInHost $CimSession).Speeds | ForEach-Object { [pscustomobject]@{ Status = 'Up'; Speed = [uint64] $_ } }
}

function Get-SmbClientNetworkInterface {
    [CmdletBinding()] param([Parameter(Mandatory)] [string] $CimSession)
    if (-not (Test-StandInQuery $PSCmdlet "Get-SmbClientNetworkInterface $CimSession" $CimSession)) { return }
    [pscustomobject]@{ RdmaCapable = $false }
    [pscustomobject]@{ RdmaCapable = (Get-StandInHost $CimSession).Rdma }
}
