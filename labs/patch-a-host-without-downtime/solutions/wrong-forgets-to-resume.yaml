# Leaves the host paused and goes home. SQL01 cannot come back to it.
mustFail: [in-service, brought-home, sql-home]
script:
  - answer: { stand-still: blink }
  - Move-ClusterVirtualMachineRole -Name SQL01 -Node {{plan.refuge}} -MigrationType Live
  - settle
  - Suspend-ClusterNode -Name {{plan.patched}} -Drain
  - settle
  - Install-HostUpdate -Name {{plan.patched}}
  - settle
  - Suspend-ClusterNode -Name {{plan.third}} -Drain
  - settle
  - answer: { cause: "{{stuck.answer}}" }
  - Set-VMDvdDrive -VMName {{stuck.vm}} -ComputerName {{plan.third}} -Path $null
  - Suspend-ClusterNode -Name {{plan.third}} -Drain
  - settle
  - Resume-ClusterNode -Name {{plan.third}} -Failback Immediate
  - settle
  - Suspend-ClusterNode -Name {{plan.refuge}} -Drain -Cluster CLU1
  - settle
