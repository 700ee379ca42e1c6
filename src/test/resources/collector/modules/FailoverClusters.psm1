enum ClusterNodeState { Up; Down; Paused }
enum ClusterNetworkRole { None = 0; Cluster = 1; ClusterAndClient = 3 }
enum ClusterResiliencyLevel { IsolateOnSpecialHeartbeat = 1; AlwaysIsolate = 2 }

function Find-Cluster([string] $Name) {
    $isLocal = $Name -in '', '.' -and (Get-StandInHost $env:COMPUTERNAME)
    if (-not $global:Estate.Cluster -or -not ($isLocal -or $Name -eq $global:Estate.Cluster.Name)) {
        throw 'The cluster service is not running.'
    }
    $global:Estate.Cluster
}

# A compatibility session returns a nested object as its name.
function Get-NestedObject([string] $Name) {
    if ($global:Estate.Flattened) { $Name } else { [pscustomobject]@{ Name = $Name } }
}

function Get-NetworkId([int] $Index) { 'a1b2c3d4-0000-4000-8000-{0:000000000000}' -f $Index }

function Get-Cluster {
    [CmdletBinding()] param([string] $Name)
    $found = Find-Cluster $Name
    $isRecent = $global:Estate.Hosts[0].Build -ge 20348
    [pscustomobject]@{
        Name = $found.Name; S2DEnabled = [uint32] $found.S2D; PreferredSite = $found.PreferredSite
        SameSubnetDelay = [uint32] 1000; SameSubnetThreshold = [uint32] $found.Threshold; DynamicQuorum = [uint32] 1
        ResiliencyLevel = [ClusterResiliencyLevel]::AlwaysIsolate; ResiliencyDefaultPeriod = [uint32] $found.Period
        CrossSubnetDelay = 1000; CrossSubnetThreshold = 20; CrossSiteDelay = 1000; CrossSiteThreshold = 20
        QuarantineThreshold = 3; QuarantineDuration = 7200; DrainOnShutdown = 1; BlockCacheSize = 1024
        ClusterEnforcedAntiAffinity = 0; AutoBalancerMode = 2; AutoBalancerLevel = 1
        MaximumParallelMigrations = $(if ($isRecent) { 1 }); SetSMBBandwidthLimit = $(if ($isRecent) { 1 })
        SMBBandwidthLimitFactor = $(if ($isRecent) { 2500 })
    }
}

function Get-ClusterNode {
    [CmdletBinding()] param([string] $Cluster)
    $null = Find-Cluster $Cluster
    foreach ($node in $global:Estate.Hosts) {
        [pscustomobject]@{
            Name = $node.Name; State = [ClusterNodeState] $node.State; NodeWeight = [uint32] $node.Weight
            BuildNumber = [uint32] $node.Build
        }
    }
}

function Get-ClusterQuorum {
    [CmdletBinding()] param([string] $Cluster)
    $type = Get-NestedObject (Find-Cluster $Cluster).Witness
    [pscustomobject]@{ QuorumResource = [pscustomobject]@{ Name = 'Witness'; ResourceType = $type } }
}

function Get-ClusterNetwork {
    [CmdletBinding()] param([string] $Cluster)
    $index = 0
    foreach ($network in (Find-Cluster $Cluster).Networks) {
        [pscustomobject]@{ Id = Get-NetworkId ($index++); Role = [ClusterNetworkRole] $network.Role }
    }
}

function Get-ClusterResourceType {
    [CmdletBinding()] param([ValidateSet('Virtual Machine')] [string] $Name, [string] $Cluster)
    $networks = (Find-Cluster $Cluster).Networks
    $excluded = 0..($networks.Count - 1) | Where-Object { $networks[$_].Excluded } | ForEach-Object { Get-NetworkId $_ }
    [pscustomobject]@{ Name = $Name; StandInParameters = @{ MigrationExcludeNetworks = $excluded -join ';' } }
}

function Get-ClusterParameter {
    [CmdletBinding()] param([Parameter(Mandatory)] [psobject] $InputObject, [string] $Name)
    if (-not $InputObject.StandInParameters[$Name]) { throw "Property '$Name' does not exist." }
    [pscustomobject]@{ Name = $Name; Value = $InputObject.StandInParameters[$Name] }
}

function Get-ClusterSharedVolume {
    [CmdletBinding()] param([string] $Cluster)
    foreach ($volume in (Find-Cluster $Cluster).Volumes) {
        $partition = [pscustomobject]@{ Size = [uint64] $volume.Size; FileSystem = 'CSVFS'; Name = Get-StandInVolumePath $volume }
        [pscustomobject]@{
            Name = $volume.Resource; StandInParameters = @{ VirtualDiskName = $volume.Disk }
            OwnerNode = [pscustomobject]@{ Name = $global:Estate.Hosts[1].Name }
            SharedVolumeInfo = @([pscustomobject]@{ FriendlyVolumeName = $volume.Path; Partition = $partition })
        }
    }
}

function Get-ClusterResource {
    [CmdletBinding()] param([string] $Cluster)
    $null = Find-Cluster $Cluster
    foreach ($vm in $global:Estate.VMs | Where-Object Role) {
        $classes = [Collections.Specialized.StringCollection]::new()
        $vm.Classes | ForEach-Object { $null = $classes.Add($_) }
        $group = [pscustomobject]@{
            Name = $vm.Role; Priority = [uint32] $vm.Priority; AntiAffinityClassNames = $classes
            OwnerNode = [pscustomobject]@{ Name = $vm.On }
        }
        foreach ($type in 'Virtual Machine', 'Virtual Machine Configuration') {
            [pscustomobject]@{
                Name = "$type $($vm.Name)"; ResourceType = Get-NestedObject $type; OwnerGroup = $group
                State = $(if ($vm.State -eq 'Running') { 'Online' } else { 'Offline' })
                StandInParameters = @{ VmId = "$($vm.Id)" }
            }
        }
    }
}

function Get-ClusterOwnerNode {
    [CmdletBinding()] param([Parameter(Mandatory)] [psobject] $InputObject)
    $owners = (Get-StandInVM $InputObject.StandInParameters.VmId).Owners
    if (-not $owners) { $owners = $global:Estate.Hosts.Name }
    [pscustomobject]@{ OwnerNodes = @($owners | ForEach-Object { [pscustomobject]@{ Name = $_ } }) }
}

function Get-ClusterFaultDomain {
    [CmdletBinding()] param([ValidateSet('Site', 'Rack', 'Chassis', 'Node')] [string] $Type, [Parameter(Mandatory)] [string] $CimSession)
    if (-not (Test-StandInQuery $PSCmdlet 'Get-ClusterFaultDomain' $CimSession)) { return }
    $nodes = $global:Estate.Hosts | ForEach-Object { @{ Name = $_.Name; Type = 'Node'; Parent = $_.Parent } }
    $nodes + $global:Estate.Cluster.Domains | Where-Object { -not $Type -or $_.Type -eq $Type } |
        ForEach-Object { [pscustomobject]@{ Name = $_.Name; Type = $_.Type; ParentName = $_.Parent } }
}

function Get-ClusterAffinityRule {
    [CmdletBinding()] param([Parameter(Mandatory)] [string] $CimSession)
    if ((Get-StandInHost $CimSession).Build -lt 20348) { throw 'Invalid class.' }
    foreach ($rule in $global:Estate.Cluster.Rules) {
        [pscustomobject]@{ Name = $rule.Name; RuleType = $rule.Type; Groups = [string[]] $rule.Groups; Enabled = $rule.Enabled }
    }
}
