# Moves every VM by a loop, pauses without a drain, and brings them home through the pipe.
- answer: { stand-still: blink }
- |
  $patched = Get-ClusterNode {{plan.patched}}
  $vms = $patched | Get-VM
  $vms | Where-Object Name -eq 'SQL01' | Move-ClusterVirtualMachineRole -Node {{plan.refuge}} -Wait 600
  foreach ($vm in $vms | Where-Object Name -ne 'SQL01') {
    $next = Get-ClusterNode | Where-Object Name -ne $patched.Name |
      Sort-Object { @(Get-VM -ComputerName $_.Name).Count } | Select-Object -First 1
    Move-ClusterVirtualMachineRole -Name $vm.Name -Node $next.Name -Wait 600
  }
  $patched | Suspend-ClusterNode
  Install-HostUpdate $patched.Name
- +20m $patched | Resume-ClusterNode
- $vms | Move-ClusterVirtualMachineRole -Node $patched.Name -Wait 600
- Suspend-ClusterNode {{plan.third}} -Drain
- +5m Get-VMDvdDrive -VMName {{stuck.vm}} -ComputerName {{plan.third}} | Remove-VMDvdDrive
- Move-ClusterVirtualMachineRole {{stuck.vm}} HV04 -Wait 600
- Resume-ClusterNode {{plan.third}} -Failback Immediate
- +5m Move-ClusterVirtualMachineRole {{stuck.vm}} {{plan.third}}
- +2m
- Suspend-ClusterNode -Name {{plan.refuge}} -Drain -Cluster CLU1
- settle
