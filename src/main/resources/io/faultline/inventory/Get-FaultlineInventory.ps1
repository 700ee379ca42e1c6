<#
.SYNOPSIS
Writes the inventory of a Hyper-V cluster, or of standalone hosts, to one JSON file for Faultline.

.DESCRIPTION
The script only reads. It creates one file and never overwrites one. A query that fails is recorded
in the file under "failures", a property that cannot be read under "unread", and the collection
continues. Run it as an administrator of the hosts.

It requires Windows PowerShell 5.1, but it has not run on a real cluster or on Windows.
It was tested only on Linux with stand-in modules. Read it before you run it.

.PARAMETER Cluster
The failover cluster. Without -Cluster and -ComputerName, the script reads the cluster that this
computer is a node of, or else this computer.

.PARAMETER ComputerName
Standalone Hyper-V hosts.

.PARAMETER Path
The file to create.

.PARAMETER Anonymize
Replaces all names, also in error messages. The script returns the list of replacements and does not
save it. Without -KeyFile, the replacements are numbers that differ from run to run.

.PARAMETER KeyFile
A text file with a secret of at least 32 characters. It implies -Anonymize. With the same key, a name
gets the same replacement in every run and on every site. Keep the key, and do not share it.

.PARAMETER SampleMinutes
Samples the disk writes of each VM for this time, from 10 minutes to 7 days. 1440 covers a day. The
script reads performance counters every 5 minutes and saves each sample at once, so you can stop it
with Ctrl+C and still import the file.

.EXAMPLE
.\Get-FaultlineInventory.ps1 -Cluster CLU1 -SampleMinutes 1440

.EXAMPLE
New-Guid | Set-Content faultline.key; .\Get-FaultlineInventory.ps1 -Cluster CLU1 -KeyFile faultline.key

.EXAMPLE
.\Get-FaultlineInventory.ps1 -Cluster CLU1 -Anonymize
#>

#Requires -Version 5.1
[CmdletBinding()]
param(
    [string] $Cluster,
    [string[]] $ComputerName,
    [string] $Path = 'faultline-inventory.json',
    [switch] $Anonymize,
    [string] $KeyFile,
    [int] $SampleMinutes
)

# Cmdlets are called with their module, because PowerCLI and Virtual Machine Manager use some of the same names.
# Properties that an older Windows version lacks must read as null, and every error must reach a catch block.
Set-StrictMode -Off
$ErrorActionPreference = 'Stop'
$PSDefaultParameterValues = @{ '*:ErrorAction' = 'Stop' }

$Activity = 'Collecting the inventory'
$Build2016 = 14393
$Build2022 = 20348
$SampleSeconds = 300
$ClusterSettings = 'SameSubnetDelay', 'SameSubnetThreshold', 'CrossSubnetDelay', 'CrossSubnetThreshold',
    'CrossSiteDelay', 'CrossSiteThreshold', 'ResiliencyLevel', 'ResiliencyDefaultPeriod', 'QuarantineThreshold',
    'QuarantineDuration', 'DrainOnShutdown', 'BlockCacheSize', 'SharedVolumeBlockCacheSizeInMB',
    'MaximumParallelMigrations', 'DynamicQuorum', 'ClusterEnforcedAntiAffinity', 'AutoBalancerMode',
    'AutoBalancerLevel', 'SetSMBBandwidthLimit', 'SMBBandwidthLimitFactor'

$script:Failures = @()
$script:Unread = [ordered]@{}   # the objects that lack a property, by query and property
$script:Aliases = [ordered]@{}  # by kind and name
$script:AliasCounts = @{}       # by kind
$script:KnownNames = @{}        # the first alias of each name, for error messages
$script:MountPoints = @{}       # the name of each Cluster Shared Volume, by its path
$script:ClusterDisks = @{}      # the partitions of all cluster disks, by their paths
$script:SharedDisks = @{}       # a number for each shared virtual hard disk, by its path
$script:DiskOwners = @{}        # the VM of each virtual hard disk, by the result of Get-DiskKey
$script:DiskCounts = @()        # how many disks of its own each VM has, in the order of the file
$script:Counters = @{}          # the last reading of each disk, by its host and counter instance
$script:Hmac = $null

# The only change that this script makes. It appends, so it cannot overwrite anything.
function Add-Output([string] $Text) {
    Add-Content -LiteralPath $Path -Value $Text -Encoding 'UTF8' -NoNewline
}

# Returns a replacement that depends only on the key, the kind and the name. That of a host or cluster
# fits the 15 characters of a computer name.
function Get-StableAlias([string] $Kind, [string] $Name) {
    $hash = $script:Hmac.ComputeHash([Text.Encoding]::UTF8.GetBytes(($Kind + ' ' + $Name).ToUpperInvariant()))
    $digits = [BitConverter]::ToString($hash) -replace '-'
    if ($Kind -eq 'Id') { return $digits.Substring(0, 32) }
    return ($Kind -replace 'Cluster', 'Clu') + '-' + $digits.Substring(0, 10)
}

# Returns the name, or with -Anonymize its replacement, such as VM007. Case is ignored.
function Protect-Name([string] $Kind, [string] $Name) {
    if (-not $Anonymize -or -not $Name) { return $Name }
    if ($Kind -in 'Host', 'Cluster' -and $Name -match '^([^.]*[^.\d][^.]*)\.(.+)$') {
        $Name = $Matches[1]
        $null = Protect-Name 'Domain' $Matches[2]
    }
    $key = $Kind + ' ' + $Name
    if (-not $script:Aliases.Contains($key)) {
        $script:AliasCounts[$Kind] += 1
        $script:Aliases[$key] = '{0}{1:000}' -f $Kind, $script:AliasCounts[$Kind]
        if ($script:Hmac) { $script:Aliases[$key] = Get-StableAlias $Kind $Name }
        if (-not $script:KnownNames.Contains($Name)) { $script:KnownNames[$Name] = $script:Aliases[$key] }
    }
    return $script:Aliases[$key]
}

# Returns a pattern for the collected names, and for anything else in a message that looks like a name.
function Get-NamePattern {
    $quotes = '[''"\u00AB\u00BB\u2018-\u201E]'
    $closingQuote = $quotes + '(?:\W|$)'
    $known = foreach ($name in $script:KnownNames.Keys) { [regex]::Escape($name) }
    $patterns = @(
        '(?<=(?:^|\s|\()' + $quotes + ').+?(?=' + $closingQuote + ')'         # quoted text
        '(?:\b[A-Z]:\\|\\\\).*?(?=' + $closingQuote + '|$)'                   # a path, which may contain spaces
        '[\w.-]+[\\@][\w$-]+(?:\.[\w-]+)*'                                    # an account
        '(?<!\w)(?:' + (@($known | Sort-Object -Property 'Length' -Descending) -join '|') + ')(?:[._-]\w+)*(?!\w)'
        '[\w-]+(?:\.[\w-]+)+'                                                 # a DNS name, file or IPv4 address
        '(?<!\w)(?:[0-9A-F]{0,4}:){2,7}[0-9A-F]{1,4}'                         # an IPv6 address
        '[0-9A-F]{8}(?:-[0-9A-F]{4}){3}-[0-9A-F]{12}'                         # a GUID
        '\w+(?:-\w+)*-\w*\d[\w-]*|\w*\d\w*(?:-\w+)+'                          # a hyphenated name with a digit
    )
    return '(?i)(' + ($patterns -join '|') + ')'
}

function Protect-Message([string] $Message, [string] $Pattern) {
    $isName = $false
    $parts = foreach ($part in [regex]::Split($Message, $Pattern)) {
        $firstLabel = $part -replace '\..*'
        if (-not $isName) { $part }
        elseif ($script:KnownNames.Contains($part)) { $script:KnownNames[$part] }
        elseif ($script:Aliases.Contains('Host ' + $firstLabel)) { Protect-Name 'Host' $firstLabel }
        else { Protect-Name 'Name' $part }
        $isName = -not $isName
    }
    return $parts -join ''
}

# The target must be a protected name already. Messages are protected at the end, when all names are known.
function Add-Failure([string] $Query, [string] $Target, $Record) {
    $message = [string] $Record.Exception.Message -replace '\s+', ' '
    $script:Failures += [ordered]@{ query = $Query; target = $Target; message = $message }
    Write-Warning ('{0} failed for {1}.' -f $Query, $Target)
}

# Records each property, such as OwnerNode.Name, that is missing or empty. One that ends with ? may be empty.
function Test-Properties($Object, [string] $Query, [string] $Target, [string[]] $Names) {
    foreach ($name in $Names) {
        $value = $Object
        $property = $null
        foreach ($part in ($name -replace '\?') -split '\.') {
            if ($null -eq $value) { $property = $null } else { $property = $value.PSObject.Properties[$part] }
            $value = $property.Value
        }
        $isEmpty = $null -eq $value -or ($value -is [string] -and -not $value)
        if ($null -eq $property -or ($isEmpty -and -not ($name -match '\?'))) {
            $key = $Query + '|' + ($name -replace '\?')
            if ($script:Unread[$key] -notcontains $Target) { $script:Unread[$key] += @($Target) }
        }
    }
}

# Returns the same text for the path of a disk, for its checkpoints, and for their performance counter instances,
# in whose names punctuation is replaced.
function Get-DiskKey([string] $Name) {
    $file = $Name -replace '(_[0-9A-F]{8}(-[0-9A-F]{4}){3}-[0-9A-F]{12})?\.a?vhd[xs]?(#\d+)?$'
    return $file -replace '[\W_]', '-' -replace '^-+(UNC-)?'
}

# Assigns a disk to the VM that is being read. A local path can exist on several hosts.
function Add-DiskOwner([string] $File, $Row, [string] $Computer) {
    $key = Get-DiskKey $File
    if ($Row['storage'] -eq 'Local' -or $Row['sharedDisk']) { $key = $Computer + '|' + $key }
    if (-not $script:DiskOwners.Contains($key)) {
        $script:DiskOwners[$key] = @{ vm = $script:DiskCounts.Count; own = -not $Row['sharedDisk'] }
    }
}

function Read-Disk($Drive, $Clustered, [string] $Computer, [string] $Target) {
    Test-Properties $Drive 'Get-VMHardDiskDrive' $Target 'DiskNumber?'
    if ($null -ne $Drive.DiskNumber) { return [ordered]@{ storage = 'PassThrough' } }
    Test-Properties $Drive 'Get-VMHardDiskDrive' $Target 'Path', 'SupportPersistentReservations'
    $file = [string] $Drive.Path
    $null = Protect-Name 'Path' $file
    $row = [ordered]@{ storage = 'Local'; volume = '' }
    if ($file -match '^\\\\([^\\?]+)\\([^\\]+)') {
        $row['storage'] = 'SMB'
        $row['volume'] = Protect-Name 'Volume' ($Matches[2] + ' on ' + $Matches[1])
        $null = (Protect-Name 'Host' $Matches[1]), (Protect-Name 'Share' $Matches[2])
    }
    foreach ($mountPoint in $script:MountPoints.Keys) {
        if ($file -match ('^' + [regex]::Escape($mountPoint) + '\\')) {
            $row['storage'] = 'CSV'
            $row['volume'] = $script:MountPoints[$mountPoint]
        }
    }
    # The longest path comes first, because a disk can be mounted in a folder of another one.
    foreach ($root in $script:ClusterDisks.Keys | Sort-Object -Property 'Length' -Descending) {
        if ($Clustered -and $row['storage'] -eq 'Local' -and $file -match ('^' + [regex]::Escape($root) + '\\')) {
            $partition = $script:ClusterDisks[$root]
            $row['storage'] = 'ClusterDisk'
            # It is named after its drive letter, or else the start of its volume GUID.
            $row['volume'] = Protect-Name 'Volume' ('Cluster disk ' + ($partition.Path -replace '.*\{|[-:].*'))
            $row['volumeMegabytes'] = $partition.TotalSize
        }
    }
    if ($Drive.SupportPersistentReservations) {
        if (-not $script:SharedDisks.Contains($file)) { $script:SharedDisks[$file] = $script:SharedDisks.Count + 1 }
        $row['sharedDisk'] = $script:SharedDisks[$file]
    }
    Add-DiskOwner $file $row $Computer
    try {
        # Only the host that uses a disk can open it. With checkpoints, the disk is a chain of files.
        $fileBytes = [long] 0
        for ($depth = 0; $file -and $depth -lt 100; $depth += 1) {
            $vhd = Hyper-V\Get-VHD -Path $file -ComputerName $Computer
            Test-Properties $vhd 'Get-VHD' $Target 'Size', 'FileSize', 'ParentPath?'
            if ($depth -eq 0) { $row['sizeBytes'] = $vhd.Size }
            $fileBytes += [long] $vhd.FileSize
            $file = [string] $vhd.ParentPath
        }
        $row['fileBytes'] = $fileBytes
    } catch { Add-Failure 'Get-VHD' $Target $_ }
    return $row
}

function Read-Replication($VM, [string] $Target) {
    Test-Properties $VM 'Get-VM' $Target 'ReplicationState', 'ReplicationHealth'
    $row = [ordered]@{ state = [string] $VM.ReplicationState; health = [string] $VM.ReplicationHealth }
    try {
        # A replica with extended replication has two relationships, of which Simple sorts first.
        $replication = @(Hyper-V\Get-VMReplication -VM $VM | Sort-Object -Property 'ReplicationRelationshipType')[0]
        Test-Properties $replication 'Get-VMReplication' $Target 'PrimaryServer', 'ReplicaServer', 'FrequencySec', 'LastReplicationTime?'
        $row['primaryServer'] = Protect-Name 'Host' $replication.PrimaryServer
        $row['server'] = Protect-Name 'Host' $replication.ReplicaServer
        $row['seconds'] = $replication.FrequencySec
        $last = $replication.LastReplicationTime
        if ($last) { $row['lastTime'] = $last.ToUniversalTime().ToString('o') }
    } catch { Add-Failure 'Get-VMReplication' $Target $_ }
    if ([string] $VM.ReplicationMode -ne 'Primary') { return $row }
    try {
        $statistics = @(Hyper-V\Measure-VMReplication -VM $VM)[0]
        Test-Properties $statistics 'Measure-VMReplication' $Target 'AverageReplicationSize'
        $row['averageBytes'] = $statistics.AverageReplicationSize
    } catch { Add-Failure 'Measure-VMReplication' $Target $_ }
    return $row
}

function Read-VM($VM, [string] $Computer, $GuestSystems) {
    Write-Progress -Activity $Activity -Status ('Host {0}, VM {1}' -f $Computer, $VM.Name)
    $name = Protect-Name 'VM' $VM.Name
    Test-Properties $VM 'Get-VM' $name 'Name', 'VMId', 'State', 'IsClustered', 'MemoryAssigned', 'MemoryStartup',
        'ProcessorCount', 'ReplicationMode', 'DynamicMemoryEnabled'
    $row = [ordered]@{
        name = $name
        id = Protect-Name 'Id' $VM.VMId
        host = Protect-Name 'Host' $Computer
        state = [string] $VM.State
        clustered = $VM.IsClustered
        memoryAssignedBytes = $VM.MemoryAssigned
        memoryStartupBytes = $VM.MemoryStartup
        processors = $VM.ProcessorCount
        operatingSystem = [string] $GuestSystems[[string] $VM.VMId]
        replicationMode = [string] $VM.ReplicationMode
    }
    if ($VM.DynamicMemoryEnabled) {
        Test-Properties $VM 'Get-VM' $name 'MemoryMinimum', 'MemoryMaximum'
        $row['dynamicMemory'] = [ordered]@{ minimumBytes = $VM.MemoryMinimum; maximumBytes = $VM.MemoryMaximum }
    }
    try {
        $processor = Hyper-V\Get-VMProcessor -VM $VM
        Test-Properties $processor 'Get-VMProcessor' $name 'CompatibilityForMigrationEnabled'
        $row['processorCompatibility'] = $processor.CompatibilityForMigrationEnabled
    } catch { Add-Failure 'Get-VMProcessor' $name $_ }
    try {
        $row['disks'] = @(foreach ($drive in Hyper-V\Get-VMHardDiskDrive -VM $VM) { Read-Disk $drive $VM.IsClustered $Computer $name })
    } catch { Add-Failure 'Get-VMHardDiskDrive' $name $_ }
    if ($row['replicationMode'] -in 'Primary', 'Replica') { $row['replication'] = Read-Replication $VM $name }
    $ownDisks = $null
    if ($row.Contains('disks')) { $ownDisks = @($row['disks'] | Where-Object { -not $_['sharedDisk'] }).Count }
    $script:DiskCounts += @($ownDisks)
    return $row
}

function Read-HostVMs([string] $Computer) {
    $name = Protect-Name 'Host' $Computer
    $systems = @{}
    try {
        # Of all that a guest reports through the Data Exchange service, only its OSName is kept.
        $guests = Get-CimInstance -Namespace 'root/virtualization/v2' -ClassName 'Msvm_KvpExchangeComponent' -ComputerName $Computer
        foreach ($guest in $guests) {
            Test-Properties $guest 'Msvm_KvpExchangeComponent' $name 'SystemName', 'GuestIntrinsicExchangeItems?'
            foreach ($item in $guest.GuestIntrinsicExchangeItems) {
                if ($item -match '<VALUE>OSName</VALUE>' -and $item -match 'NAME="Data"[^>]*><VALUE>([^<]*)') {
                    $systems[[string] $guest.SystemName] = $Matches[1]
                }
            }
        }
    } catch { Add-Failure 'Get-CimInstance Msvm_KvpExchangeComponent' $name $_ }
    try {
        foreach ($vm in Hyper-V\Get-VM -ComputerName $Computer) { Read-VM $vm $Computer $systems }
    } catch { Add-Failure 'Get-VM' $name $_ }
}

# Adds the hardware and settings of a host to its row.
function Read-HostDetails($Row, [string] $Computer) {
    $name = $Row['name']
    try {
        $vmHost = Hyper-V\Get-VMHost -ComputerName $Computer
        Test-Properties $vmHost 'Get-VMHost' $name 'MemoryCapacity', 'VirtualMachineMigrationAuthenticationType',
            'VirtualMachineMigrationPerformanceOption'
        $Row['memoryBytes'] = $vmHost.MemoryCapacity
        $Row['migrationAuthentication'] = [string] $vmHost.VirtualMachineMigrationAuthenticationType
        $Row['migrationPerformance'] = [string] $vmHost.VirtualMachineMigrationPerformanceOption
    } catch { Add-Failure 'Get-VMHost' $name $_ }
    try {
        $system = Get-CimInstance -ClassName 'Win32_OperatingSystem' -ComputerName $Computer
        Test-Properties $system 'Win32_OperatingSystem' $name 'Caption', 'BuildNumber'
        $Row['operatingSystem'] = [string] $system.Caption
        $Row['build'] = [int] $system.BuildNumber
    } catch { Add-Failure 'Get-CimInstance Win32_OperatingSystem' $name $_ }
    try {
        $system = Get-CimInstance -ClassName 'Win32_ComputerSystem' -ComputerName $Computer
        Test-Properties $system 'Win32_ComputerSystem' $name 'PartOfDomain', 'Domain?'
        $Row['domainJoined'] = $system.PartOfDomain
        $null = Protect-Name 'Domain' $system.Domain
    } catch { Add-Failure 'Get-CimInstance Win32_ComputerSystem' $name $_ }
    try {
        $Row['processors'] = @(foreach ($socket in Get-CimInstance -ClassName 'Win32_Processor' -ComputerName $Computer) {
            Test-Properties $socket 'Win32_Processor' $name 'Name', 'Description', 'NumberOfCores', 'NumberOfLogicalProcessors'
            [ordered]@{
                name = [string] $socket.Name
                description = [string] $socket.Description
                cores = $socket.NumberOfCores
                logicalProcessors = $socket.NumberOfLogicalProcessors
            }
        })
    } catch { Add-Failure 'Get-CimInstance Win32_Processor' $name $_ }
    try {
        $connected = Get-NetAdapter -Physical -CimSession $Computer | Where-Object { $_.Status -eq 'Up' }
        $fastest = $connected | Sort-Object -Property 'Speed' | Select-Object -Last 1
        Test-Properties $fastest 'Get-NetAdapter' $name 'Status', 'Speed'
        $Row['fastestAdapterBitsPerSecond'] = $fastest.Speed
    } catch { Add-Failure 'Get-NetAdapter' $name $_ }
    try {
        $interfaces = @(Get-SmbClientNetworkInterface -CimSession $Computer)
        foreach ($interface in $interfaces) { Test-Properties $interface 'Get-SmbClientNetworkInterface' $name 'RdmaCapable' }
        $Row['rdma'] = @($interfaces | Where-Object { $_.RdmaCapable }).Count -gt 0
    } catch { Add-Failure 'Get-SmbClientNetworkInterface' $name $_ }
}

# Returns how long all logical processors have run and idled. Win32_Processor would miss the load of the VMs.
function Read-ProcessorTimes([string] $Computer, [string] $Target) {
    $className = 'Win32_PerfRawData_HvStats_HyperVHypervisorLogicalProcessor'
    try {
        $total = Get-CimInstance -ClassName $className -ComputerName $Computer | Where-Object { $_.Name -eq '_Total' }
        Test-Properties $total $className $Target 'PercentTotalRunTime', 'PercentIdleTime'
        return [ordered]@{ run = $total.PercentTotalRunTime; idle = $total.PercentIdleTime }
    } catch { Add-Failure ('Get-CimInstance ' + $className) $Target $_ }
}

# Fills the row of a host and returns its VMs. Its processor load is measured meanwhile.
function Read-HostAndVMs($Row, [string] $Computer) {
    Write-Progress -Activity $Activity -Status ('Host ' + $Computer)
    $times = @(Read-ProcessorTimes $Computer $Row['name'])
    Read-HostDetails $Row $Computer
    Read-HostVMs $Computer
    if ($times.Count -gt 0) { $Row['processorTimes'] = $times + @(Read-ProcessorTimes $Computer $Row['name']) }
}

# Returns the site of each fault domain by its name. Racks and chassis may lie between a node and its site.
function Read-Sites([string] $Computer, [string] $Target) {
    $sites = @{}
    try {
        foreach ($site in FailoverClusters\Get-ClusterFaultDomain -Type 'Site' -CimSession $Computer) {
            $sites[$site.Name] = Protect-Name 'Site' $site.Name
        }
        $domains = @(FailoverClusters\Get-ClusterFaultDomain -CimSession $Computer)
        foreach ($domain in $domains) { Test-Properties $domain 'Get-ClusterFaultDomain' $Target 'Name', 'ParentName?' }
        $children = @($domains | Where-Object { $_.ParentName })
        for ($level = 0; $level -lt 3; $level += 1) {
            foreach ($child in $children) { $sites[$child.Name] = $sites[$child.ParentName] }
        }
    } catch { Add-Failure 'Get-ClusterFaultDomain' $Target $_ }
    return $sites
}

# Returns the drives of the storage pool by the name of their node.
function Read-PoolDrives([string] $Computer, [string] $Target) {
    $drives = @{}
    try {
        $unassigned = @{}
        foreach ($pool in Storage\Get-StoragePool -IsPrimordial $false -CimSession $Computer) {
            foreach ($disk in Storage\Get-PhysicalDisk -StoragePool $pool -CimSession $Computer) { $unassigned[$disk.UniqueId] = $true }
        }
        # A node is listed once for each storage subsystem.
        foreach ($node in Storage\Get-StorageNode -CimSession $Computer) {
            Test-Properties $node 'Get-StorageNode' $Target 'Name'
            $nodeName = $node.Name -replace '\..*'
            foreach ($disk in Storage\Get-PhysicalDisk -StorageNode $node -PhysicallyConnected -CimSession $Computer) {
                Test-Properties $disk 'Get-PhysicalDisk' $Target 'UniqueId', 'Usage', 'MediaType', 'Size'
                if ($unassigned[$disk.UniqueId]) {
                    $unassigned[$disk.UniqueId] = $false
                    $drives[$nodeName] += @([ordered]@{
                        usage = [string] $disk.Usage
                        mediaType = [string] $disk.MediaType
                        sizeBytes = $disk.Size
                    })
                }
            }
        }
    } catch {
        Add-Failure 'Get-StoragePool, Get-StorageNode or Get-PhysicalDisk' $Target $_
        return @{}
    }
    return $drives
}

function Read-Parameter($Object, [string] $Name, [string] $Target, [string] $Expected) {
    $parameter = FailoverClusters\Get-ClusterParameter -InputObject $Object -Name $Name
    Test-Properties $parameter ('Get-ClusterParameter ' + $Name) $Target $Expected
    return $parameter.Value
}

function Read-Volume($Volume, [bool] $Pooled, [string] $Computer) {
    $info = @($Volume.SharedVolumeInfo)[0]
    $mountPoint = [string] $info.FriendlyVolumeName
    $name = Protect-Name 'Volume' ($mountPoint -replace '.*\\')
    $resourceName = Protect-Name 'Resource' $Volume.Name
    if ($mountPoint) { $script:MountPoints[$mountPoint] = $name } else { $name = $resourceName }
    $row = [ordered]@{ name = $name; sizeBytes = $info.Partition.Size }
    Test-Properties $Volume 'Get-ClusterSharedVolume' $name 'Name', 'OwnerNode.Name'
    Test-Properties $info 'Get-ClusterSharedVolume' $name 'FriendlyVolumeName', 'Partition.Name', 'Partition.Size'
    try {
        # The partition reports only CSVFS. The owner node knows the file system below it.
        $owned = Storage\Get-Volume -CimSession $Volume.OwnerNode.Name | Where-Object { $_.Path -eq $info.Partition.Name }
        Test-Properties (@($owned)[0]) 'Get-Volume' $name 'FileSystemType'
        $row['fileSystem'] = [string] @($owned)[0].FileSystemType
    } catch { Add-Failure 'Get-Volume' $name $_ }
    if (-not $Pooled) { return $row }
    try {
        $diskName = Read-Parameter $Volume 'VirtualDiskName' $name 'Value'
        $null = Protect-Name 'Volume' $diskName
        $disk = Storage\Get-VirtualDisk -FriendlyName $diskName -CimSession $Computer
        # A tiered volume has its resiliency settings on its tiers.
        $layouts = @($disk)
        if (-not $disk.ResiliencySettingName) { $layouts = Storage\Get-StorageTier -VirtualDisk $disk -CimSession $Computer }
        $row['layouts'] = @(foreach ($layout in $layouts) {
            Test-Properties $layout 'Get-VirtualDisk or Get-StorageTier' $name 'ResiliencySettingName', 'NumberOfDataCopies',
                'PhysicalDiskRedundancy'
            [ordered]@{
                resiliency = [string] $layout.ResiliencySettingName
                copies = $layout.NumberOfDataCopies
                redundancy = $layout.PhysicalDiskRedundancy
            }
        })
    } catch { Add-Failure 'Get-ClusterParameter, Get-VirtualDisk or Get-StorageTier' $name $_ }
    return $row
}

function Read-Role($Resource) {
    $group = $Resource.OwnerGroup
    $name = Protect-Name 'VM' $group.Name
    Test-Properties $Resource 'Get-ClusterResource' $name 'State', 'OwnerGroup.Name',
        'OwnerGroup.OwnerNode.Name', 'OwnerGroup.Priority', 'OwnerGroup.AntiAffinityClassNames?'
    $row = [ordered]@{
        name = $name
        state = [string] $Resource.State
        owner = Protect-Name 'Host' $group.OwnerNode.Name
        priority = $group.Priority
        antiAffinityClasses = @(foreach ($className in $group.AntiAffinityClassNames) { Protect-Name 'Class' $className })
    }
    try {
        $row['vmId'] = Protect-Name 'Id' (Read-Parameter $Resource 'VmId' $name 'Value')
    } catch { Add-Failure 'Get-ClusterParameter VmId' $name $_ }
    try {
        $list = FailoverClusters\Get-ClusterOwnerNode -InputObject $Resource
        Test-Properties $list 'Get-ClusterOwnerNode' $name 'OwnerNodes?'
        $owners = $list.OwnerNodes
        foreach ($owner in $owners) { Test-Properties $owner 'Get-ClusterOwnerNode' $name 'Name' }
        $row['possibleOwners'] = @(foreach ($owner in $owners) { Protect-Name 'Host' $owner.Name })
    } catch { Add-Failure 'Get-ClusterOwnerNode' $name $_ }
    return $row
}

function Read-Networks([string] $Target) {
    $excluded = $null
    try {
        $type = FailoverClusters\Get-ClusterResourceType -Name 'Virtual Machine' -Cluster $Cluster
        $excluded = [string] (Read-Parameter $type 'MigrationExcludeNetworks' $Target 'Value?')
    } catch { Add-Failure 'Get-ClusterParameter MigrationExcludeNetworks' $Target $_ }
    try {
        foreach ($network in FailoverClusters\Get-ClusterNetwork -Cluster $Cluster) {
            Test-Properties $network 'Get-ClusterNetwork' $Target 'Role', 'Id'
            $row = [ordered]@{ role = [int] $network.Role }
            if ($null -ne $excluded) { $row['liveMigration'] = ($excluded -split ';') -notcontains $network.Id }
            $row
        }
    } catch { Add-Failure 'Get-ClusterNetwork' $Target $_ }
}

# $Computer is a running node, for the queries that need a CIM session.
function Read-Cluster($Found, [string] $Computer, [int] $Build) {
    $name = Protect-Name 'Cluster' $Found.Name
    $expected = @('Name') + ($ClusterSettings -match 'Subnet|DynamicQuorum')
    if ($Build -ge $Build2016) { $expected += @('S2DEnabled', 'PreferredSite?') + ($ClusterSettings -notmatch 'InMB|Parallel|SMB') }
    if ($Build -ge $Build2022) { $expected += $ClusterSettings -match 'Parallel|SMB' }
    Test-Properties $Found 'Get-Cluster' $name $expected
    $pooled = $Found.S2DEnabled -eq 1
    $row = [ordered]@{
        name = $name
        storageSpacesDirect = $pooled
        preferredSite = Protect-Name 'Site' $Found.PreferredSite
        settings = $Found | Select-Object -Property $ClusterSettings
        networks = @(Read-Networks $name)
    }
    try {
        $quorum = FailoverClusters\Get-ClusterQuorum -Cluster $Cluster
        Test-Properties $quorum 'Get-ClusterQuorum' $name 'QuorumResource?'
        $witness = $quorum.QuorumResource
        if ($witness) { Test-Properties $quorum 'Get-ClusterQuorum' $name 'QuorumResource.ResourceType.Name' }
        if ($witness) { $row['witness'] = [string] $witness.ResourceType.Name } else { $row['witness'] = 'None' }
    } catch { Add-Failure 'Get-ClusterQuorum' $name $_ }
    try {
        $row['volumes'] = @(foreach ($volume in FailoverClusters\Get-ClusterSharedVolume -Cluster $Cluster) { Read-Volume $volume $pooled $Computer })
    } catch { Add-Failure 'Get-ClusterSharedVolume' $name $_ }
    try {
        foreach ($partition in Get-CimInstance -Namespace 'root/MSCluster' -ClassName 'MSCluster_DiskPartition' -ComputerName $Computer) {
            Test-Properties $partition 'MSCluster_DiskPartition' $name 'Path', 'TotalSize', 'MountPoints?'
            foreach ($root in @($partition.Path) + @($partition.MountPoints)) {
                if ($root) { $script:ClusterDisks[($root -replace '\\$')] = $partition }
            }
        }
    } catch { Add-Failure 'Get-CimInstance MSCluster_DiskPartition' $name $_ }
    try {
        $all = @(FailoverClusters\Get-ClusterResource -Cluster $Cluster)
        foreach ($resource in $all) { Test-Properties $resource 'Get-ClusterResource' $name 'ResourceType.Name' }
        $resources = $all | Where-Object { $_.ResourceType.Name -eq 'Virtual Machine' }
        $row['roles'] = @(foreach ($resource in $resources) { Read-Role $resource })
    } catch { Add-Failure 'Get-ClusterResource' $name $_ }
    if ($Build -lt $Build2022) { return $row }
    try {
        $row['affinityRules'] = @(foreach ($rule in FailoverClusters\Get-ClusterAffinityRule -CimSession $Computer) {
            Test-Properties $rule 'Get-ClusterAffinityRule' $name 'Name', 'RuleType', 'Enabled', 'Groups?'
            [ordered]@{
                name = Protect-Name 'Rule' $rule.Name
                type = [string] $rule.RuleType
                enabled = [bool] $rule.Enabled
                roles = @(foreach ($group in $rule.Groups) { Protect-Name 'VM' $group })
            }
        })
    } catch { Add-Failure 'Get-ClusterAffinityRule' $name $_ }
    return $row
}

# Returns the bytes per second that each VM wrote since the last call, or null for a VM if a disk was not read both
# times. Raw counters are cumulative and have the same names in every language. All hosts are asked, as VMs move.
function Read-WriteRates([string[]] $Computers) {
    $className = 'Win32_PerfRawData_Counters_HyperVVirtualStorageDevice'
    $previous = $script:Counters
    $script:Counters = @{}
    $script:CountedDisks = @{}
    $rates = @{}
    $disks = @{}
    foreach ($computer in $Computers) {
        $target = Protect-Name 'Host' $computer
        try {
            $counters = @(Get-CimInstance -ClassName $className -ComputerName $computer -OperationTimeoutSec 60)
            foreach ($counter in $counters | Select-Object -First 1) {
                Test-Properties $counter $className $target 'Name', 'WriteBytesPersec', 'Timestamp_PerfTime', 'Frequency_PerfTime'
            }
            foreach ($counter in $counters | Where-Object { $null -ne $_.WriteBytesPersec -and $_.Frequency_PerfTime }) {
                $key = Get-DiskKey $counter.Name
                $owner = $script:DiskOwners[$computer + '|' + $key]
                if (-not $owner) { $owner = $script:DiskOwners[$key] }
                $now = @{ bytes = [double] $counter.WriteBytesPersec; seconds = $counter.Timestamp_PerfTime / $counter.Frequency_PerfTime }
                $last = $previous[$computer + '|' + $counter.Name]
                $script:Counters[$computer + '|' + $counter.Name] = $now
                if ($owner -and $owner['own']) { $script:CountedDisks[$key + '|' + $owner['vm']] = $owner['vm'] }
                # A counter starts again when its VM starts or moves.
                if ($owner -and $last -and $now['bytes'] -ge $last['bytes'] -and $now['seconds'] -gt $last['seconds']) {
                    $rates[$owner['vm']] += ($now['bytes'] - $last['bytes']) / ($now['seconds'] - $last['seconds'])
                    if ($owner['own']) { $disks[$owner['vm']] += 1 }
                }
            }
        } catch { Add-Failure ('Get-CimInstance ' + $className) $target $_ }
    }
    for ($vm = 0; $vm -lt $script:DiskCounts.Count; $vm += 1) {
        if ($null -ne $script:DiskCounts[$vm] -and [int] $disks[$vm] -ge $script:DiskCounts[$vm]) { [long] $rates[$vm] } else { $null }
    }
}

# Returns the average and the highest of some rates. The peak lasts as long as it needs to write the largest amount
# by which consecutive samples exceeded the average.
function Measure-Writes($Rates) {
    $statistics = $Rates | Measure-Object -Average -Maximum
    $excess = 0
    $largest = 0
    foreach ($rate in $Rates) {
        $excess += $rate - $statistics.Average
        if ($excess -lt 0) { $excess = 0 }
        if ($excess -gt $largest) { $largest = $excess }
    }
    $seconds = 0
    if ($statistics.Maximum - $statistics.Average -ge 1) { $seconds = $SampleSeconds * $largest / ($statistics.Maximum - $statistics.Average) }
    return [ordered]@{
        averageBytesPerSecond = [long] $statistics.Average
        peakBytesPerSecond = [long] $statistics.Maximum
        peakSeconds = [long] $seconds
    }
}

# Returns the figures of each VM and of all together. A missing sample counts as the average of its VM.
function Get-WriteSummary($Samples, $VMs) {
    $totals = @(foreach ($sample in $Samples) { 0 })
    $rows = @(for ($vm = 0; $vm -lt $VMs.Count; $vm += 1) {
        $known = @(foreach ($sample in $Samples) { if ($null -ne $sample[$vm]) { $sample[$vm] } })
        if ($known.Count -gt 0) {
            $average = ($known | Measure-Object -Average).Average
            $rates = @(foreach ($sample in $Samples) { if ($null -ne $sample[$vm]) { $sample[$vm] } else { $average } })
            for ($at = 0; $at -lt $rates.Count; $at += 1) { $totals[$at] += $rates[$at] }
            [ordered]@{ name = $VMs[$vm]['name']; writes = Measure-Writes $rates }
        }
    })
    return [ordered]@{ together = Measure-Writes $totals; vms = $rows }
}

# Returns the failures and unread properties since the last call, as the file has them.
function Get-Problems {
    if ($Anonymize) {
        $pattern = Get-NamePattern
        foreach ($row in $script:Failures) { $row['message'] = Protect-Message $row['message'] $pattern }
    }
    $unread = @(foreach ($key in $script:Unread.Keys) {
        [ordered]@{ query = $key -replace '\|.*'; property = $key -replace '.*\|'; targets = $script:Unread[$key] }
    })
    $problems = [ordered]@{ failures = $script:Failures; unread = $unread }
    $script:Failures = @()
    $script:Unread = [ordered]@{}
    return $problems
}

# Names the running VMs that lack the counter of a disk in the last reading, and stops if no VM can be measured.
function Test-WriteCounters($VMs) {
    $counted = @{}
    foreach ($key in $script:CountedDisks.Keys) { $counted[$script:CountedDisks[$key]] += 1 }
    $missing = @()
    $measured = 0
    for ($vm = 0; $vm -lt $VMs.Count; $vm += 1) {
        if ($VMs[$vm]['state'] -eq 'Running' -and $script:DiskCounts[$vm] -ne 0) {
            if ($counted[$vm] -and $counted[$vm] -ge $script:DiskCounts[$vm]) { $measured += 1 } else { $missing += $VMs[$vm]['name'] }
        }
    }
    if ($missing) { Write-Warning ('These running VMs cannot be measured, because a disk has no performance counter: {0}.' -f ($missing -join ', ')) }
    if (-not $measured) {
        throw ('No running VM has performance counters for all its disks, so sampling has stopped. The inventory is in {0}. On a host, check Hyper-V Virtual Storage Device in Performance Monitor.' -f $Path)
    }
}

# Appends one line for each sample to the open list in the file, and closes the file with a summary.
function Add-WriteSamples([string[]] $Computers, $VMs) {
    $samples = @()
    $unsaved = ''
    $separator = ''
    Write-Host ('Sampling disk writes for {0} minutes. If you stop with Ctrl+C, the samples are kept.' -f $SampleMinutes)
    try {
        $start = (Get-Date).ToUniversalTime()
        $last = $start
        $null = Read-WriteRates $Computers
        Test-WriteCounters $VMs
        while (($last - $start).TotalSeconds + $SampleSeconds / 2 -lt $SampleMinutes * 60) {
            Write-Progress -Activity $Activity -Status ('Disk writes: {0:0} of {1} minutes' -f ($last - $start).TotalMinutes, $SampleMinutes)
            $wait = $SampleSeconds - ((Get-Date).ToUniversalTime() - $last).TotalSeconds
            if ($wait -ge 1) { Start-Sleep -Seconds ([int] $wait) }
            $now = (Get-Date).ToUniversalTime()
            $rates = @(Read-WriteRates $Computers)
            $row = [ordered]@{ time = $now.ToString('o'); seconds = [int] ($now - $last).TotalSeconds; bytesPerSecond = $rates }
            $last = $now
            # A much longer interval, as after this computer slept, would hide a peak.
            if ($row['seconds'] -lt 3 * $SampleSeconds) {
                $problems = Get-Problems
                foreach ($key in $problems.Keys) { if ($problems[$key]) { $row[$key] = $problems[$key] } }
                $samples += , $rates
                $unsaved += $separator + [Environment]::NewLine + (ConvertTo-Json -Depth 10 -Compress -InputObject $row)
                $separator = ','
                try {
                    Add-Output $unsaved
                    $unsaved = ''
                } catch { Write-Warning ('{0} cannot be written now. The sample is saved with the next one.' -f $Path) }
            }
        }
    } finally {
        $summary = Get-WriteSummary $samples $VMs
        Add-Output ($unsaved + [Environment]::NewLine + '], "writeSummary": ' + (ConvertTo-Json -Depth 10 -InputObject $summary) + '}')
        $all = $summary['together']
        if ($samples.Count) {
            Write-Host ('Disk writes of {0} VMs in {1} samples: {2:0.00} MB/s on average, and a peak of {3:0.00} MB/s for {4:0} minutes.' -f $summary['vms'].Count,
                $samples.Count, ($all['averageBytesPerSecond'] / 1048576),
                ($all['peakBytesPerSecond'] / 1048576), ($all['peakSeconds'] / 60))
        }
    }
}

# On Windows, PowerShell 7 loads FailoverClusters in a compatibility session, which turns nested objects into text.
if ($PSVersionTable['PSEdition'] -eq 'Core' -and $env:OS -eq 'Windows_NT') {
    throw ('PowerShell 7 cannot read all cluster settings. Start Windows PowerShell with powershell.exe, and run {0} there.' -f $PSCommandPath)
}
if ($PSBoundParameters.ContainsKey('SampleMinutes') -and ($SampleMinutes -lt 10 -or $SampleMinutes -gt 10080)) {
    throw ('-SampleMinutes must be from 10 to 10080 (7 days), not {0}. Use 1440 for one day.' -f $SampleMinutes)
}
if ($Cluster -and $ComputerName) { throw 'Use either -Cluster or -ComputerName.' }
# An empty -KeyFile, as from a variable that is not set, must not produce a file with the real names.
if ($PSBoundParameters.ContainsKey('KeyFile')) {
    $secret = ''
    if ($KeyFile -and (Test-Path -LiteralPath $KeyFile)) {
        $secret = (@(Get-Content -LiteralPath $KeyFile -Encoding 'UTF8') -join '') -replace '\s'
    }
    if ($secret.Length -lt 32) {
        throw ('The key file "{0}" is missing or has fewer than 32 characters. To create one: New-Guid | Set-Content faultline.key' -f $KeyFile)
    }
    $script:Hmac = [Security.Cryptography.HMACSHA256] @{ Key = [Text.Encoding]::UTF8.GetBytes($secret) }
    $Anonymize = $true
}
# A run that ends early leaves an empty file, which the next run may use.
if ((Test-Path -LiteralPath $Path) -and (Get-Content -LiteralPath $Path -Raw)) {
    throw ('{0} exists already. Use -Path to name another file.' -f $Path)
}
try { Add-Output '' } catch { throw ('{0} cannot be written. Use -Path to name another file. {1}' -f $Path, $_.Exception.Message) }
if (-not $Cluster -and -not $ComputerName) {
    $service = Get-Service -Name 'ClusSvc' -ErrorAction 'SilentlyContinue'
    if ($service.Status -eq 'Running') { $Cluster = '.' } else { $ComputerName = $env:COMPUTERNAME }
}

$clusterRow = $null
$hostRows = @()
$computers = @()
$vmRows = @()
if ($Cluster) {
    Write-Progress -Activity $Activity -Status 'Cluster'
    # Without the cluster and its nodes there is nothing to collect, so these errors end the script.
    if ($Cluster -eq '.') { $found = FailoverClusters\Get-Cluster } else { $found = FailoverClusters\Get-Cluster -Name $Cluster }
    $nodes = @(FailoverClusters\Get-ClusterNode -Cluster $Cluster | Sort-Object -Property 'Name')
    $running = @($nodes | Where-Object { [string] $_.State -in 'Up', 'Paused' })
    $clusterName = Protect-Name 'Cluster' $found.Name
    foreach ($node in $nodes) { Test-Properties $node 'Get-ClusterNode' (Protect-Name 'Host' $node.Name) 'Name', 'State', 'NodeWeight', 'BuildNumber' }
    $first = $running[0]
    $sites = @{}
    $drives = @{}
    if ($first.BuildNumber -ge $Build2016) { $sites = Read-Sites $first.Name $clusterName }
    if ($found.S2DEnabled -eq 1) { $drives = Read-PoolDrives $first.Name $clusterName }
    $clusterRow = Read-Cluster $found $first.Name $first.BuildNumber
    foreach ($node in $nodes) {
        $row = [ordered]@{
            name = Protect-Name 'Host' $node.Name
            state = [string] $node.State
            nodeWeight = $node.NodeWeight
            build = $node.BuildNumber
            site = [string] $sites[$node.Name]
            drives = $drives[$node.Name]
        }
        # Every query to a node that is down would wait for its timeout.
        if ($row['state'] -ne 'Down') {
            $vmRows += @(Read-HostAndVMs $row $node.Name)
            $computers += $node.Name
        }
        $hostRows += $row
    }
} else {
    foreach ($computer in $ComputerName | Sort-Object -Unique) {
        $row = [ordered]@{ name = Protect-Name 'Host' $computer }
        $vmRows += @(Read-HostAndVMs $row $computer)
        $computers += $computer
        $hostRows += $row
    }
}

if ($Anonymize) {
    $null = (Protect-Name 'Host' $env:COMPUTERNAME), (Protect-Name 'User' $env:USERNAME), (Protect-Name 'Domain' $env:USERDOMAIN)
}
$problems = Get-Problems

$json = ConvertTo-Json -Depth 10 -InputObject ([ordered]@{
    format = 'faultline/collector/1'
    collected = [datetime]::UtcNow.ToString('o')
    anonymized = [bool] $Anonymize
    stableNames = $null -ne $script:Hmac
    cluster = $clusterRow
    hosts = $hostRows
    vms = $vmRows
    failures = $problems['failures']
    unread = $problems['unread']
})
if ($SampleMinutes) { $json = $json -replace '\s*}$', ', "writeSamples": [' }
Add-Output $json
Write-Host ('Wrote {0}. Hosts: {1}. VMs: {2}. Failed queries: {3}. Unread properties: {4}.' -f $Path,
    $hostRows.Count, $vmRows.Count, $problems['failures'].Count, $problems['unread'].Count)
foreach ($key in $script:Aliases.Keys) {
    [pscustomobject]@{ Replacement = $script:Aliases[$key]; Name = $key -replace '^\w+ ' }
}
if ($SampleMinutes) { Add-WriteSamples $computers $vmRows }
Write-Progress -Activity $Activity -Completed
