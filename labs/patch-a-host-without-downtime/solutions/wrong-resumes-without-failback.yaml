# Resumes the node and leaves the drained roles where they are.
mustFail: [brought-home]
script:
  - answer: { stand-still: blink }
  - Move-ClusterVirtualMachineRole -Name SQL01 -Node {{plan.refuge}} -MigrationType Live
  - settle
  - Suspend-ClusterNode -Name {{plan.patched}} -Drain
  - settle
  - Install-HostUpdate -Name {{plan.patched}}
  - settle
  - Resume-ClusterNode -Name {{plan.patched}} -Failback NoFailback
  - settle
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
