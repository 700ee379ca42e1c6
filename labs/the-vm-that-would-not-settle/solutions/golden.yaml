# The lines with "if" move SQL01 to the source host after a skipped task.
- answer: { seconds: "{{double(plain) * 1024.0 / 119.0}}" }
- Move-ClusterVirtualMachineRole -Name APP01 -Node HV02 -MigrationType Live -Cluster CLU1
- settle
- answer: { ends: forced }
- answer: { pause: "{{double(job.set) / 119.0}}" }
- answer: { missed: dead }
- Move-ClusterVirtualMachineRole -Name SQL01 -Node HV02 -MigrationType Live -Cluster CLU1
- settle
- answer: { where: "{{double(limit) * 119.0}}" }
- |
  if ((Get-ClusterGroup -Cluster CLU1 SQL01).OwnerNode.Name -ne 'HV02') { Move-ClusterVirtualMachineRole -Cluster CLU1 -Name SQL01 -Node HV02 -MigrationType Quick }
  Move-ClusterVirtualMachineRole -Cluster CLU1 -Name SQL01 -Node HV01 -MigrationType Quick
- settle
- Set-VMLoad -Name SQL01 -DirtyRate {{job.calm}}MB
- Move-ClusterVirtualMachineRole -Name SQL01 -Node HV02 -MigrationType Live -Cluster CLU1
- settle
- answer: { guess: shorter }
- Set-VMHost -ComputerName HV02 -VirtualMachineMigrationPerformanceOption Compression
- |
  if ((Get-ClusterGroup -Cluster CLU1 SQL01).OwnerNode.Name -ne 'HV02') { Move-ClusterVirtualMachineRole -Cluster CLU1 -Name SQL01 -Node HV02 -MigrationType Quick }
  Move-ClusterVirtualMachineRole -Cluster CLU1 -Name SQL01 -Node HV01 -MigrationType Live
- settle
- answer: { wire: direct }
- Set-VMHost -ComputerName HV01 -VirtualMachineMigrationPerformanceOption SMB
- Move-ClusterVirtualMachineRole -Name SQL01 -Node HV02 -MigrationType Live -Cluster CLU1
- settle
- Get-ClusterResourceType 'Virtual Machine' -Cluster CLU1 | Set-ClusterParameter -Name MigrationNetworkOrder -Value (Get-ClusterNetwork 'Storage network' -Cluster CLU1).ID
- |
  if ((Get-ClusterGroup -Cluster CLU1 SQL01).OwnerNode.Name -ne 'HV02') { Move-ClusterVirtualMachineRole -Cluster CLU1 -Name SQL01 -Node HV02 -MigrationType Quick }
  Move-ClusterVirtualMachineRole -Cluster CLU1 -Name SQL01 -Node HV01 -MigrationType Live
- settle
- answer: { colleague: "Percent of the memory say nothing. Compare what the VM writes with what the network carries: if it writes faster, the passes do not shrink, and it ends in a pause as long as what it writes on takes to cross. TCP waits about 20 s, and a guest cluster less: it marks the node as Down and fails over, unless its thresholds were raised to about 20 s or its role was moved before. Cancel it, wait for a quieter hour, or use another network or SMB with RDMA." }
- Set-VMLoad -Name SQL01 -DirtyRate {{job.calm}}MB
- Suspend-ClusterNode -Name HV01 -Drain -Cluster CLU1
- settle
