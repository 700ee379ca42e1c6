# Two of four votes are no majority.
mustFail: [failover-clustering, quorum, storage-spaces-direct]
script:
  - New-Cluster -Name CLU1 -Node HV01, HV02, HV03, HV04 -StaticAddress 10.0.0.50 -NoStorage
  - Enable-ClusterStorageSpacesDirect -CimSession CLU1
  - settle
  - New-Volume -StoragePoolFriendlyName S2D* -FriendlyName Volume1 -FileSystem CSVFS_ReFS -Size 1TB -CimSession CLU1
  - Move-VMStorage -VMName ROOMS -ComputerName HV01 -DestinationStoragePath C:\ClusterStorage\Volume1\ROOMS
  - Move-VMStorage -VMName KEYS -ComputerName HV02 -DestinationStoragePath C:\ClusterStorage\Volume1\KEYS
  - Move-VMStorage -VMName KITCHEN -ComputerName HV03 -DestinationStoragePath C:\ClusterStorage\Volume1\KITCHEN
  - Move-VMStorage -VMName WEBSITE -ComputerName HV04 -DestinationStoragePath C:\ClusterStorage\Volume1\WEBSITE
  - settle
  - Stop-VM -Name WEBSITE -ComputerName HV04
  - Set-VMProcessor -VMName WEBSITE -ComputerName HV04 -CompatibilityForMigrationEnabled $true
  - Start-VM -Name WEBSITE -ComputerName HV04
  - Add-ClusterVirtualMachineRole -VMName ROOMS -Cluster CLU1
  - Add-ClusterVirtualMachineRole -VMName KEYS -Cluster CLU1
  - Add-ClusterVirtualMachineRole -VMName KITCHEN -Cluster CLU1
  - Add-ClusterVirtualMachineRole -VMName WEBSITE -Cluster CLU1
  - settle
