- mstsc /v:OLD1
- answer: { as-they-are: "{{arc.ready}}" }
- answer: { seconds: "{{double(job.size) * 1024.0 / double(job.speed) + 20.0}}" }
- Move-VM {{job.vm}} {{near.to}} -IncludeStorage -DestinationStoragePath C:\ClusterStorage\CSV1\{{job.vm}}
- settle
- answer: { protected: stays }
- Add-ClusterVirtualMachineRole -Cluster CLU1 -VMName {{job.vm}}
- answer: { half-way: old }
- Move-VM FILE01 {{near.to}} -IncludeStorage -DestinationStoragePath C:\ClusterStorage\CSV1\FILE01 -AsJob
- +20s
- Invoke-Fault -NetworkPort OLD1
- Repair-Fault -NetworkPort OLD1
- Move-VM FILE01 {{near.to}} -IncludeStorage -DestinationStoragePath C:\ClusterStorage\CSV1\FILE01
- settle
- answer: { second: refused }
- "Set-VMDvdDrive WEB01 -Path $null"
- New-VMSwitch -Name Office -NetAdapterName Ethernet -ComputerName HV01,HV02
- Move-VM WEB01 {{near.to}} -IncludeStorage -DestinationStoragePath C:\ClusterStorage\CSV1\WEB01
- settle
- Move-VM APP01 {{near.to}} -IncludeStorage -DestinationStoragePath C:\ClusterStorage\CSV1\APP01
- settle
# In some variants, ARC01 also uses the switch from the previous task.
- |
  if ('{{hosts[near.to].uplinks}}' -notlike '*Office*') { New-VMSwitch -Name Office -NetAdapterName Ethernet -ComputerName HV01,HV02 }
  Move-VM ARC01 {{near.to}} -IncludeStorage -DestinationStoragePath C:\ClusterStorage\CSV1\ARC01
- settle
- |
  Move-VM {{job.rest}} {{near.to}} -IncludeStorage -DestinationStoragePath C:\ClusterStorage\CSV1\{{job.rest}}
  foreach ($name in 'FILE01', 'WEB01', 'APP01', 'ARC01', '{{job.rest}}') { Add-ClusterVirtualMachineRole -Cluster CLU1 -VMName $name }
- settle
- Stop-Computer -ComputerName OLD1
- settle
- Suspend-ClusterNode -Cluster CLU1 -Name {{near.to}} -Drain
- settle
- answer: { handover: "First I ask Compare-VM for every VM and clear what holds it, an image or a switch, and work out how long the disks take by the slowest place. Then I sign in at the old host, or let its account delegate to the node. I move one at a time, with disks. After each move I make the VM a role and prove it by a drain. I would have forgotten the VM that is off, and that a VM on a node is no role by itself. The old host is switched off last." }
- Resume-ClusterNode -Cluster CLU1 -Name {{near.to}}
- settle
