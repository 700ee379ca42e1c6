# Updates at once. DrainOnShutdown moves the VMs away live, and nothing brings them home.
mustFail: [paused-first, emptied, brought-home]
script:
  - answer: { stand-still: blink }
  - Move-ClusterVirtualMachineRole -Name SQL01 -Node {{plan.refuge}} -MigrationType Live
  - settle
  - Install-HostUpdate -Name {{plan.patched}}
  - settle
  - skip: emptied
  - Move-ClusterVirtualMachineRole -Name SQL01 -Node {{plan.patched}} -MigrationType Live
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
