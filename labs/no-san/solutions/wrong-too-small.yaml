# Creates the volume with half of the required size, and goes on.
mustFail: [sized]
script:
  - New-Cluster -Name CLU1 -Node HV01,HV02,HV03,HV04 -StaticAddress 10.0.0.50 -NoStorage
  - Set-ClusterQuorum -FileShareWitness '\\NAS1\Witness'
  - Enable-ClusterStorageSpacesDirect
  - settle
  - answer: { footprint: "{{3 * tb}}" }
  - "New-Volume -StoragePoolFriendlyName S2D* -FriendlyName Volume1 -FileSystem CSVFS_ReFS -Size {{tb * 512}}GB"
  - skip: sized
  - "Move-VMStorage -VMName APP01 -ComputerName {{home}} -DestinationStoragePath 'C:\\ClusterStorage\\Volume1'"
  - settle
  - Add-ClusterVirtualMachineRole -VMName APP01
  - answer: { stays: online }
  - "Invoke-Fault -PowerLoss {{home}}"
  - +8m
  - "Repair-Fault -PowerLoss {{home}}"
  - +10m
  - Remove-PhysicalDisk -StoragePoolFriendlyName S2D* -CimSession CLU1 -PhysicalDisks (Get-PhysicalDisk -CimSession CLU1 | Where-Object HealthStatus -ne Healthy)
  - Repair-Fault -Drive {{broken}}-{{slot}}
  - New-Volume -StoragePoolFriendlyName S2D* -FriendlyName Database -FileSystem CSVFS_ReFS -Size 500GB -CimSession CLU1
  - Move-VMStorage -VMName DB01 -ComputerName HV02 -DestinationStoragePath C:\ClusterStorage\Database
  - +5m
  - Add-ClusterVirtualMachineRole -VMName DB01 -Cluster CLU1
