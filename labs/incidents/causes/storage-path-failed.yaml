title: A node has lost its path to the SAN
topic: failover-clustering
symptom: vm-slow
setup:
  - Invoke-Fault -StoragePath {{host}}
evidence:
  - query: Get-ClusterSharedVolumeState -Cluster {{cluster}}
    shows: NoDiskConnectivity
    text: Only {{host}} has no connection to the disks.
  - query: Get-WinEvent -ComputerName {{host}} -FilterHashtable @{LogName='System'; Id=157} | Format-List Message
    shows: surprise removed
    text: The disks disappeared from {{host}} unexpectedly.
  - query: Get-IscsiSession -CimSession {{host}} | Format-Table TargetNodeAddress, IsConnected
    shows: 'False'
    text: 'IsConnected is False: the iSCSI session still exists, but cannot reconnect. That points to the physical path, which a technician must check.'
    look: The disks of {{vm}} are on the SAN. Look at the connection between {{host}} and the SAN.
repair:
  - Repair-Fault -StoragePath {{host}}
alternatives:
  - name: Drain the node for the repair
    script:
      - Suspend-ClusterNode {{host}} -Drain -Wait
      - Repair-Fault -StoragePath {{host}}
      - Resume-ClusterNode {{host}} -Failback Immediate
workarounds:
  - name: Live migrate the VM
    script:
      - Move-ClusterVirtualMachineRole {{vm}} -Node {{other}}
  - name: Connect to the target again
    script:
      - Connect-IscsiTarget -NodeAddress (Get-IscsiTarget -CimSession {{host}}).NodeAddress -IsPersistent $true -CimSession {{host}}
explanation: >-
  The physical path from {{host}} to the SAN had failed. Its VMs kept running because CSV redirected their I/O over the cluster network,
  which is slower.
prevention: >-
  Use Multipath I/O (MPIO) with two independent paths, and alert on event 5121.
lab: redirected
