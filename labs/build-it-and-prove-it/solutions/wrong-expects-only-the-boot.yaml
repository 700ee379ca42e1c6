# Guesses the start of the VM alone.
mustFail: [seconds]
script:
  - Test-Cluster -Node HV01,HV02,HV03,HV04
  - Enable-NetAdapter -Name 'Cluster network' -CimSession {{plan.adapter}}
  - Connect-IscsiTarget -NodeAddress iqn.2012-09.com.contoso:SAN1 -IsPersistent $true -CimSession {{plan.disk}}
  - New-Cluster -Name CLU1 -Node HV01,HV02,HV03,HV04 -StaticAddress 10.0.0.50 -NoStorage
  - Get-ClusterAvailableDisk | Add-ClusterDisk
  - Add-ClusterSharedVolume -Name '{{lun.large}}'
  - Set-ClusterQuorum -DiskWitness '{{lun.small}}'
  - Move-VMStorage -VMName APP01 -DestinationStoragePath C:\ClusterStorage\Volume1
  - settle
  - Add-ClusterVirtualMachineRole -VMName APP01
  - (Get-ClusterGroup APP01).Priority = 3000
  - answer: { seconds: "{{boot}}" }
  - "Invoke-Fault -PowerLoss {{vms['APP01'].owner}}"
  - settle
  - answer: { event: removed }
  - Repair-Fault -PowerLoss {{plan.home}}
  - settle
  - Move-VMStorage -VMName DB01 -ComputerName {{plan.other}} -DestinationStoragePath C:\ClusterStorage\Volume1\DB01
  - settle
  - Add-ClusterVirtualMachineRole -VMName DB01 -Cluster CLU1
