# Restarts the server on which APP01 runs.
mustFail: [no-outage]
script:
  - Enable-NetAdapter -Name 'Cluster network' -CimSession {{plan.adapter}}
  - Connect-IscsiTarget -NodeAddress iqn.2012-09.com.contoso:SAN1 -IsPersistent $true -CimSession {{plan.disk}}
  - Restart-Computer -ComputerName {{plan.home}}
  - settle
  - New-Cluster -Name CLU1 -Node HV01,HV02,HV03,HV04 -StaticAddress 10.0.0.50 -NoStorage
  - Get-ClusterAvailableDisk | Add-ClusterDisk
  - Add-ClusterSharedVolume -Name '{{lun.large}}'
  - if (Get-ClusterSharedVolume) { Set-ClusterQuorum -DiskWitness '{{lun.small}}' } else { Set-ClusterQuorum -CloudWitness -AccountName clu1witness -AccessKey 'example-key' }
  - Move-VMStorage -VMName APP01 -ComputerName {{plan.home}} -DestinationStoragePath C:\ClusterStorage\Volume1
  - settle
  - Add-ClusterVirtualMachineRole -VMName APP01
  - (Get-ClusterGroup APP01).Priority = 3000
  - answer: { seconds: "{{260 + boot}}" }
  - "Invoke-Fault -PowerLoss {{vms['APP01'].owner}}"
  - settle
  - answer: { event: removed }
  - Repair-Fault -PowerLoss {{plan.home}}
  - settle
  - Move-VMStorage -VMName DB01 -ComputerName {{plan.other}} -DestinationStoragePath C:\ClusterStorage\Volume1\DB01
  - settle
  - Add-ClusterVirtualMachineRole -VMName DB01 -Cluster CLU1
