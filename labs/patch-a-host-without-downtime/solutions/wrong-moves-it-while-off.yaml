# Shuts down the VM that blocks the drain, although ejecting the file needs no downtime.
mustFail: [unblocked, no-outage]
script:
  - answer: { stand-still: blink }
  - Move-ClusterVirtualMachineRole -Name SQL01 -Node {{plan.refuge}} -MigrationType Live
  - settle
  - Suspend-ClusterNode -Name {{plan.patched}} -Drain
  - settle
  - Install-HostUpdate -Name {{plan.patched}}
  - settle
  - Resume-ClusterNode -Name {{plan.patched}} -Failback Immediate
  - settle
  - Move-ClusterVirtualMachineRole -Name SQL01 -Node {{plan.patched}} -MigrationType Live
  - settle
  - Suspend-ClusterNode -Name {{plan.third}} -Drain
  - settle
  - answer: { cause: "{{stuck.answer}}" }
  - Set-VMDvdDrive -VMName {{stuck.vm}} -ComputerName {{plan.third}} -Path $null
  - Stop-VM {{stuck.vm}} -ComputerName {{plan.third}}
  - settle
  - Suspend-ClusterNode -Name {{plan.third}} -Drain
  - settle
  - Start-ClusterGroup {{stuck.vm}}
  - settle
  - Resume-ClusterNode -Name {{plan.third}} -Failback Immediate
  - settle
  - Suspend-ClusterNode -Name {{plan.refuge}} -Drain -Cluster CLU1
  - settle
