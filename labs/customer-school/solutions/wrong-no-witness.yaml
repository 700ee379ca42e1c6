# Two of four votes are no majority.
mustFail: [failover-clustering, quorum]
script:
  - New-Cluster -Name CLU1 -Node HV01, HV02, HV03, HV04 -StaticAddress 10.0.0.50 -NoStorage
  - Get-ClusterAvailableDisk -Cluster CLU1 | Add-ClusterDisk
  - Add-ClusterSharedVolume -Name 'Cluster Disk 1' -Cluster CLU1
  - Move-VMStorage -VMName GRADES -ComputerName HV01 -DestinationStoragePath C:\ClusterStorage\Volume1\GRADES
  - Move-VMStorage -VMName MAIL -ComputerName HV02 -DestinationStoragePath C:\ClusterStorage\Volume1\MAIL
  - Move-VMStorage -VMName FILES -ComputerName HV03 -DestinationStoragePath C:\ClusterStorage\Volume1\FILES
  - Move-VMStorage -VMName LIBRARY -ComputerName HV04 -DestinationStoragePath C:\ClusterStorage\Volume1\LIBRARY
  - settle
  - Stop-VM -Name LIBRARY -ComputerName HV04
  - Set-VMProcessor -VMName LIBRARY -ComputerName HV04 -CompatibilityForMigrationEnabled $true
  - Start-VM -Name LIBRARY -ComputerName HV04
  - Add-ClusterVirtualMachineRole -VMName GRADES -Cluster CLU1
  - Add-ClusterVirtualMachineRole -VMName MAIL -Cluster CLU1
  - Add-ClusterVirtualMachineRole -VMName FILES -Cluster CLU1
  - Add-ClusterVirtualMachineRole -VMName LIBRARY -Cluster CLU1
  - settle
