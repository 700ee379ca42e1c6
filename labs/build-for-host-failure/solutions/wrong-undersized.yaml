mustFail: [vms]
script:
  - New-VMSwitch Office -ComputerName HV01, HV02 -NetAdapterName NIC1, NIC2 -EnableEmbeddedTeaming $true
  - New-Cluster -Name BRANCH -Node HV01, HV02 -StaticAddress 10.0.0.50 -NoStorage
  - Set-ClusterQuorum -FileShareWitness \\ROUTER\Witness
  - (Get-Cluster).ResiliencyDefaultPeriod = 0
  - Enable-ClusterStorageSpacesDirect
  - settle
  - New-Volume -StoragePoolFriendlyName S2D* -FriendlyName VMs -FileSystem CSVFS_ReFS -Size 1TB
  - New-VM APP01 -ComputerName HV01 -Generation 2 -MemoryStartupBytes 8GB -Path C:\ClusterStorage\VMs -NewVHDPath C:\ClusterStorage\VMs\APP01.vhdx -NewVHDSizeBytes {{vmDisk}}GB -SwitchName Office
  - New-VM APP02 -ComputerName HV02 -Generation 2 -MemoryStartupBytes 8GB -Path C:\ClusterStorage\VMs -NewVHDPath C:\ClusterStorage\VMs\APP02.vhdx -NewVHDSizeBytes {{vmDisk}}GB -SwitchName Office
  - Get-VM -ComputerName HV01, HV02 | Set-VMProcessor -Count {{vmProcessors}}
  - Get-VM -ComputerName HV01, HV02 | Add-ClusterVirtualMachineRole
  - Get-VM -ComputerName HV01, HV02 | Start-VM
  - settle
