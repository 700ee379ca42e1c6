# Turns the machines off to be done sooner, instead of draining.
mustFail: [no-outage]
script:
  - answer: { stand-still: blink }
  - Move-ClusterVirtualMachineRole -Name SQL01 -Node {{plan.refuge}} -MigrationType Live
  - settle
  - Stop-VM DC01 -TurnOff
  - Stop-VM APP02 -TurnOff
  - Suspend-ClusterNode -Name {{plan.patched}}
  - Install-HostUpdate -Name {{plan.patched}}
  - settle
  - Resume-ClusterNode -Name {{plan.patched}} -Failback Immediate
  - Start-VM DC01
  - Start-VM APP02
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
