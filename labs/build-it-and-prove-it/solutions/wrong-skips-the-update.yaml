# Skips the update and finishes the lab.
mustFail: [updated]
script:
  - answer: { one-network: "{{plan.adapter == 'HV01' ? 'hv01' : plan.adapter == 'HV02' ? 'hv02' : plan.adapter == 'HV03' ? 'hv03' : 'hv04'}}" }
  - answer: { no-disks: "{{plan.disk == 'HV01' ? 'hv01' : plan.disk == 'HV02' ? 'hv02' : plan.disk == 'HV03' ? 'hv03' : 'hv04'}}" }
  - answer: { no-update: "{{plan.update == 'HV01' ? 'hv01' : plan.update == 'HV02' ? 'hv02' : plan.update == 'HV03' ? 'hv03' : 'hv04'}}" }
  - Enable-NetAdapter -Name 'Cluster network' -CimSession {{plan.adapter}}
  - Get-IscsiTarget -CimSession {{plan.disk}} | Connect-IscsiTarget
  - skip: updated
  - settle
  - New-Cluster -Name CLU1 -Node HV01,HV02,HV03,HV04 -StaticAddress 10.0.0.50 -NoStorage
  - answer: { which-disk: "{{lun.large == 'Cluster Disk 1' ? 'first' : 'second'}}" }
  - Get-ClusterAvailableDisk | Add-ClusterDisk
  - Add-ClusterSharedVolume -Name '{{lun.large}}'
  - answer: { votes: 5 }
  - if (Get-ClusterSharedVolume) { Set-ClusterQuorum -DiskWitness '{{lun.small}}' } else { Set-ClusterQuorum -CloudWitness -AccountName clu1witness -AccessKey 'example-key' }
  - answer: { left-behind: waits }
  - Move-VMStorage -VMName APP01 -ComputerName {{plan.home}} -DestinationStoragePath C:\ClusterStorage\Volume1
  - settle
  - Add-ClusterVirtualMachineRole -VMName APP01
  - answer: { seconds: "{{250 + boot}}" }
  - "Invoke-Fault -PowerLoss {{vms['APP01'].owner}}"
  - settle
  - Repair-Fault -PowerLoss {{plan.home}}
  - settle
