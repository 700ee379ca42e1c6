# The invented environments that the stand-in modules describe. Failures maps a query to its error message.

function New-TestHost($Name, $Build, $Caption, $Processor, $Signature, $More) {
    $row = @{
        Name = $Name; Build = $Build; Caption = $Caption; Processor = $Processor; Signature = $Signature
        State = 'Up'; Weight = 1; Memory = 549621596160; Speeds = 1e9, 25e9; Rdma = $true; Domain = 'corp.fabrikam.example'
        Authentication = 'Kerberos'; Performance = 'SMB'; Parent = ''
    }
    foreach ($key in $More.Keys) { $row[$key] = $More[$key] }
    $row
}

function New-TestVM($Number, $Name, $On, $Gigabytes, $Disks, $More = @{}) {
    $row = @{
        Id = [guid] ('6f1c2a90-0000-4000-8000-{0:000000000000}' -f $Number); Name = $Name; Role = $Name; On = $On
        Memory = $Gigabytes * 1GB; Disks = @($Disks); State = 'Running'; Priority = 2000; Classes = @()
        Mode = 'None'; Compatible = $false; System = 'Windows Server 2022 Standard'
        ReplicationState = 'Replicating'; Health = 'Normal'; Primary = $On; Last = $null
    }
    foreach ($key in $More.Keys) { $row[$key] = $More[$key] }
    $row
}

$fast = 'C:\ClusterStorage\Fast'
$archive = 'C:\ClusterStorage\FastArchive'
$pooled = @{
    Computer = 'LYN-N1'
    Cluster = @{
        Name = 'LYN-HCI'; S2D = 1; Witness = 'Cloud Witness'; PreferredSite = ''; Period = 120; Threshold = 20
        Networks = @{ Role = 3; Excluded = $true }, @{ Role = 1 }, @{ Role = 1 }, @{ Role = 0; Excluded = $true }
        Domains = @(@{ Name = 'Lyon'; Type = 'Site'; Parent = '' })
        Volumes = @(
            @{ Resource = 'Cluster Virtual Disk (Fast)'; Path = $fast; Size = 4TB; FileSystem = 'CSVFS_ReFS'; Disk = 'Fast'
                Layouts = @(@{ Setting = 'Mirror'; Copies = 3; Redundancy = 2 }) }
            @{ Resource = 'Renamed resource'; Path = $archive; Size = 8TB; FileSystem = 'CSVFS_ReFS'; Disk = 'Cold'
                Layouts = @{ Setting = 'Mirror'; Copies = 3; Redundancy = 2 }, @{ Setting = 'Parity'; Copies = 1; Redundancy = 2 } }
        )
        Rules = @(
            @{ Name = 'Directory apart'; Type = 'DifferentNode'; Groups = 'ADDS-1', 'SCVMM ADDS-2 Resources'; Enabled = 1 }
            @{ Name = 'Ledger together'; Type = 'SameNode'; Groups = 'LEDGER', 'ADDS-1'; Enabled = 1 }
        )
    }
    Hosts = foreach ($number in 1..4) {
        New-TestHost "LYN-N$number" 20348 'Microsoft Windows Server 2022 Datacenter' `
            'Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz' 'Intel64 Family 6 Model 106 Stepping 6' @{ Parent = 'Lyon' }
    }
    VMs = @(
        New-TestVM 1 'LEDGER' 'LYN-N1' 64 "$fast\LEDGER\os.vhdx", "$archive\LEDGER\data.vhdx" @{ Priority = 3000; Owners = 'LYN-N1', 'LYN-N2' }
        New-TestVM 2 'ADDS-1' 'LYN-N2' 4 "$fast\ADDS-1\os_1.avhdx"
        New-TestVM 3 'ADDS-2' 'LYN-N3' 4 "$fast\ADDS-2\os.vhdx" @{ Role = 'SCVMM ADDS-2 Resources' }
        New-TestVM 4 "B$([char] 0xFC)ro $([char] 0x6771)$([char] 0x4EAC)" 'LYN-N4' 8 "$archive\Office\os.vhdx" @{ Priority = 1000 }
        New-TestVM 5 'RETIRED' 'LYN-N4' 16 "$archive\RETIRED\os.vhdx" @{ State = 'Off'; Priority = 0; System = '' }
    )
    Failures = @{}
}

# The counter instances of a host after some intervals, in units of 300 MB, so an increase of 1 is 1 MB/s.
# LEDGER writes 2 MB/s, and 12 MB/s in intervals 3 and 4. ADDS-1 writes 1 MB/s, and 7 MB/s in interval 9.
# ADDS-2 writes 1 MB/s, moves in interval 6 and gets a checkpoint in interval 10. The fourth VM has no counter.
$pooled.Counters = {
    param($Computer, $Interval)
    $folder = 'C:-ClusterStorage-Fast'
    if ($Computer -eq 'LYN-N4' -and $Interval -in 2, 3) { throw 'WinRM cannot complete the operation on LYN-N4.' }
    $counters = @{ 'D:-Images-setup.iso' = 50 * $Interval }
    if ($Computer -eq 'LYN-N1') {
        $counters["$folder-LEDGER-os.vhdx"] = 9000 + $Interval
        $counters["--?-${folder}Archive-LEDGER-data.vhdx"] = $Interval + 10 * [Math]::Clamp([int] $Interval - 2, 0, 2)
    }
    if ($Computer -eq 'LYN-N2') { $counters["$folder-ADDS-1-os_1.avhdx"] = $Interval + 6 * ($Interval -ge 9) }
    if ($Computer -eq $(if ($Interval -lt 6) { 'LYN-N3' } else { 'LYN-N2' })) {
        $file = if ($Interval -lt 10) { 'os.vhdx' } else { 'os_0AA1BB2C-1111-4222-8333-444455556666.avhdx' }
        $counters["$folder-ADDS-2-$file"] = 500 + $Interval
    }
    $counters
}

$finance = 'C:\ClusterStorage\Finance'
$older = @{ Memory = 274743689216; Speeds = 1e9, 10e9; Rdma = $false; Authentication = 'CredSSP'; Performance = 'Compression' }
$san = @{
    Computer = 'ADMINPC'
    Cluster = @{
        Name = 'TRN-CLU'; S2D = 0; Witness = 'File Share Witness'; PreferredSite = 'Turin'; Period = 240; Threshold = 10
        Networks = @{ Role = 3; Excluded = $true }, @{ Role = 1 }
        Domains = @(
            @{ Name = 'Blade 7'; Type = 'Chassis'; Parent = 'Aisle B' }
            @{ Name = 'Aisle B'; Type = 'Rack'; Parent = 'Turin' }
            @{ Name = 'Turin'; Type = 'Site'; Parent = '' }
            @{ Name = 'Genoa'; Type = 'Site'; Parent = '' }
        )
        Volumes = @(@{ Resource = 'Cluster Disk 2'; Path = $finance; Size = 6TB; FileSystem = 'CSVFS_NTFS' })
    }
    Hosts = foreach ($node in @(
            @{ Name = 'TRN-A'; Parent = 'Blade 7' }, @{ Name = 'TRN-B'; Parent = 'Turin' }
            @{ Name = 'GOA-C'; Parent = 'Genoa'; State = 'Down' }, @{ Name = 'GOA-D'; Parent = 'Genoa'; Weight = 0 })) {
        New-TestHost $node.Name 17763 'Microsoft Windows Server 2019 Standard' `
            'Intel(R) Xeon(R) CPU E5-2680 v4 @ 2.40GHz' 'Intel64 Family 6 Model 79 Stepping 1' ($older + $node)
    }
    VMs = @(
        New-TestVM 1 'PAYROLL' 'TRN-A' 32 "$finance\PAYROLL\os.vhdx" @{
            Priority = 3000; Classes = @('Salaries'); Compatible = $true
            Mode = 'Primary'; Replica = 'vault.dr.fabrikam.example'; Seconds = 30; Average = 60MB
        }
        New-TestVM 2 'PAYROLL 2' 'TRN-B' 32 "$finance\O'Neill files\secret plan.vhdx" @{
            Classes = @('Salaries'); Mode = 'Primary'; Replica = 'vault.dr.fabrikam.example'; Seconds = 300; Average = 300MB
        }
        New-TestVM 3 'INTRANET' 'TRN-B' 8 '\\filer9.corp.fabrikam.example\Webshare\os.vhdx', 3 @{ Priority = 1000 }
        New-TestVM 4 'SCRATCH' 'TRN-A' 4 'D:\Scratch\os.vhdx' @{ Role = '' }
        New-TestVM 5 'BRANCH' 'TRN-A' 4 "$finance\BRANCH\os.vhdx" @{ State = 'Off'; Mode = 'Replica'; System = ''; Primary = '' }
        New-TestVM 6 'WAREHOUSE' 'GOA-D' 16 "$finance\WAREHOUSE\os.vhdx" @{ Priority = 1000 }
    )
    Failures = @{
        "Get-VHD $finance\O'Neill files\secret plan.vhdx" =
            "Getting the mounted storage instance for the path '$finance\O'Neill files\secret plan.vhdx' failed.`r`nPAYROLL 2 on trn-b is using it."
        'Get-VM GOA-D' = 'FABRIKAM\mrossi (mrossi@fabrikam.example) has no permission on goa-d.corp.fabrikam.example at 10.20.30.40 or fd00:20::4.'
        'Get-VMProcessor INTRANET' =
            "'Unlisted machine' (ID 0aa1bb2c-1111-4222-8333-444455556666) in Turin holds Salaries of TRN-CLU through filer9 and PAYROLL-OLD and HV-77: E:\Private folder\x.vmcx"
    }
}

$standalone = @{
    Computer = 'SHOP'
    Hosts = @(New-TestHost 'SHOP' 26100 'Microsoft Windows Server 2025 Standard' 'AMD Eng Sample' 'AMD64 Family 25 Model 1 Stepping 1' (
            @{ Memory = 68585259008; Speeds = @(1e9); Rdma = $false; Domain = ''; Authentication = 'CredSSP'; Performance = 'Compression' }))
    VMs = @(New-TestVM 1 'TILL' 'SHOP' 8 'D:\VMs\TILL.vhdx' @{ Role = '' })
    Failures = @{}
}

# The second site of $san. It also runs a guest cluster, whose first node is on a cluster disk.
$copies = 'C:\ClusterStorage\Copies'
$recovery = @{
    Computer = 'VAULT'
    Cluster = @{
        Name = 'DR-CLU'; S2D = 0; Witness = 'Physical Disk'; PreferredSite = ''; Period = 240; Threshold = 20
        Networks = @{ Role = 3; Excluded = $true }, @{ Role = 1 }; Domains = @(); Disks = 'E:', 'Q:'
        Volumes = @(@{ Resource = 'Cluster Disk 1'; Path = $copies; Size = 2TB; FileSystem = 'CSVFS_ReFS' })
    }
    Hosts = foreach ($name in 'VAULT', 'VAULT2') {
        New-TestHost $name 17763 'Microsoft Windows Server 2019 Standard' `
            'Intel(R) Xeon(R) CPU E5-2680 v4 @ 2.40GHz' 'Intel64 Family 6 Model 79 Stepping 1' $older
    }
    VMs = @(
        New-TestVM 1 'PAYROLL' 'VAULT' 32 "$copies\PAYROLL\os.vhdx" @{
            State = 'Off'; Mode = 'Replica'; Extended = $true; Primary = 'trn-a.corp.fabrikam.example'; Replica = 'VAULT'; Seconds = 30
        }
        New-TestVM 11 'FILES-1' 'VAULT' 8 'E:\FILES-1\os.vhdx', "$copies\files.vhds"
        New-TestVM 12 'FILES-2' 'VAULT2' 8 "$copies\FILES-2\os.vhdx", "$copies\FILES.vhds"
        New-TestVM 13 'PORTAL' 'VAULT2' 8 "$copies\PORTAL\os.vhdx" @{
            Dynamic = $true; Mode = 'Primary'; Replica = 'TRN-B'; Seconds = 300; Average = 300MB
            ReplicationState = 'Suspended'; Health = 'Critical'; Last = [datetime] '2025-03-04T05:06:07Z'
        }
    )
    Failures = @{}
}

@{ recovery = $recovery; pooled = $pooled; san = $san; standalone = $standalone }
