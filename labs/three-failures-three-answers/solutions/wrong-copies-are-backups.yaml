# Takes the replica for a backup, and waits for what it could prevent.
mustFail: [soon, past]
script:
  - +6m
  - answer: { patch-away: 0 }
  - "Suspend-ClusterNode -Name {{home.shop}} -Drain -Wait"
  - "Install-HostUpdate -Name {{home.shop}}"
  - +11m
  - "Resume-ClusterNode -Name {{home.shop}} -Failback Immediate"
  - settle
  - answer: { die-away: "{{boot + 260}}" }
  - "Invoke-Fault -PowerLoss {{vms['SHOP01'].owner}}"
  - +8m
  - answer: { stale: "{{replications['SHOP01'].wouldLose / 60.0}}" }
  - Resume-VMReplication -VMName SHOP01 -ComputerName (Get-ClusterGroup SHOP01).OwnerNode -Resynchronize
  - "Repair-Fault -PowerLoss {{home.shop}}"
  - settle
  - +4m
  - Invoke-Fault -Site Lyon
  - answer: { cost: "{{replications['SHOP01'].wouldLose}}" }
  - Start-VMFailover -VMName DC01 -ComputerName HV11
  - Start-VM -Name DC01 -ComputerName HV11
  - settle
  - Start-VMFailover -VMName SHOP01 -ComputerName HV11
  - Start-VM -Name SHOP01 -ComputerName HV11
  - settle
  - answer: { soon: cluster }
  - answer: { past: planned }
