# Does not resynchronize the replica, and skips the task.
mustFail: [covered]
script:
  - +6m
  - answer: { patch-away: 0 }
  - "Suspend-ClusterNode -Name {{home.shop}} -Drain -Wait; Install-HostUpdate -Name {{home.shop}}"
  - +11m
  - "Resume-ClusterNode -Name {{home.shop}} -Failback Immediate"
  - settle
  - answer: { die-away: "{{boot + 260}}" }
  - "Invoke-Fault -PowerLoss {{vms['SHOP01'].owner}}"
  - +8m
  - answer: { stale: "{{replications['SHOP01'].wouldLose / 60.0}}" }
  - skip: covered
  - "Repair-Fault -PowerLoss {{hosts.filter(name, !hosts[name].running)}}"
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
  - answer: { soon: "{{soon.answer}}" }
  - answer: { past: "{{past.answer}}" }
