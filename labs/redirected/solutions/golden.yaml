# The lines with "if" repair what a skipped task leaves behind.
- answer: { many: "{{double(8 - vms.filter(n, vms[n].volume == 'CSV1' && vms[n].owner == lead.node).size())}}" }
- Move-ClusterVirtualMachineRole -Name {{cut.mover}} -Node {{cut.node}} -MigrationType Live -Cluster CLU1
- settle
- answer: { fate: runs }
- Invoke-Fault -StoragePath {{cut.node}}
- answer: { through: "{{lead.node}}" }
- answer: { compare: longer }
- Move-ClusterVirtualMachineRole -Name {{cut.mover}} -Node {{cut.other}} -MigrationType Live -Cluster CLU1
- settle
- Repair-Fault -StoragePath {{cut.node}}
- answer: { who-notices: waits }
- Invoke-Fault -StoragePath {{lead.node}}
- settle
- answer: { state: paused }
- Invoke-Fault -Volume CSV1
- +5m
- Repair-Fault -Volume CSV1
- settle
- answer: { minutes: "{{patience}}" }
- |
  if ((Get-ClusterSharedVolume -Cluster CLU1 CSV1).State -ne 'Online') { Repair-Fault -Volume CSV1; Start-Sleep 600 }
  Invoke-Fault -Volume CSV1
- settle
- Repair-Fault -Volume CSV1
- settle
- answer: { alone: both }
- |
  if ((Get-ClusterSharedVolumeState -Cluster CLU1 -Node {{cut.node}}).StateInfo -ne 'Direct') { Repair-Fault -StoragePath {{cut.node}} }
  Move-ClusterGroup -Cluster CLU1 -Name ARC01 -Node {{cut.node}}
- settle
- answer: { first: csv }
- Invoke-Fault -PowerLoss {{cut.node}}
- settle
- answer: { colleague: "The VMs run because their reads and writes take the network to the coordinator, which still has the disks. That is slower and takes bandwidth that live migration and heartbeats need. If the network or the path of the coordinator goes next, there is no access left and VMs are paused, so mend it now." }
- |
  if ((Get-ClusterSharedVolume -Cluster CLU1 CSV1).State -ne 'Online') { Repair-Fault -Volume CSV1 }
  Repair-Fault -PowerLoss {{cut.node}}
- Repair-Fault -StoragePath {{lead.node}}
- settle
