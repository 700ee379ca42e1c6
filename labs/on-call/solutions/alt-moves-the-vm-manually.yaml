# Removes the cause at once, and moves the VMs without draining HV02 again.
- +1s
- "{{incident.repair}}"
- settle
- "{{incident.symptom == 'HV02 will not drain' ? 'Get-VM -ComputerName HV02 | ForEach-Object { Move-ClusterVirtualMachineRole $_.Name -MigrationType Live }' : 'Get-ClusterGroup'}}"
- settle
- answer: { cause: "{{incident.id}}" }
