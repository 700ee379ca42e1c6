mustFail: [vms, host-failure, adapter-failure]
script:
  - New-Cluster -Name BRANCH -Node HV01, HV02 -StaticAddress 10.0.0.50 -NoStorage
  - Set-ClusterQuorum -FileShareWitness \\ROUTER\Witness
  - (Get-Cluster).ResiliencyDefaultPeriod = 0
  - Enable-ClusterStorageSpacesDirect
  - settle
  - New-Volume -StoragePoolFriendlyName S2D* -FriendlyName VMs -FileSystem CSVFS_ReFS -Size 1TB
  - New-VM APP01 -ComputerName HV01 -Generation 2 -MemoryStartupBytes {{vmMemory}}GB -Path C:\ClusterStorage\VMs -NewVHDPath C:\ClusterStorage\VMs\APP01.vhdx -NewVHDSizeBytes {{vmDisk}}GB
  - New-VM APP02 -ComputerName HV02 -Generation 2 -MemoryStartupBytes {{vmMemory}}GB -Path C:\ClusterStorage\VMs -NewVHDPath C:\ClusterStorage\VMs\APP02.vhdx -NewVHDSizeBytes {{vmDisk}}GB
  - Get-VM -ComputerName HV01, HV02 | Set-VMProcessor -Count {{vmProcessors}}
  - Get-VM -ComputerName HV01, HV02 | Add-ClusterVirtualMachineRole
  - Get-VM -ComputerName HV01, HV02 | Start-VM
  - settle
