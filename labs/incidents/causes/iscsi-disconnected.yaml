title: A node has no iSCSI session
topic: failover-clustering
symptom: vm-slow
requires: [iscsi]
conflicts: [storage-path-failed]
set:
  "cluster.nodes.{{host}}.iscsi": "no"
  "storage.SAN1.volumes.{{otherVolume}}.coordinator": "{{other}}"
evidence:
  - query: Get-ClusterSharedVolumeState -Cluster {{cluster}}
    shows: NoDiskConnectivity
    text: Only {{host}} has no connection to the disks.
  - query: Get-IscsiTarget -CimSession {{host}}
    shows: 'False'
    text: 'IsConnected is False: {{host}} knows the iSCSI target, but is not connected to it.'
    look: The disks of {{vm}} are on the SAN. Look at the connection between {{host}} and the SAN.
  - query: Get-IscsiSession -CimSession {{host}}
    lacks: iqn.
    text: There is no session at all. After a path failure, the session would still be listed.
repair:
  - Connect-IscsiTarget -NodeAddress (Get-IscsiTarget -CimSession {{host}}).NodeAddress -IsPersistent $true -CimSession {{host}}
alternatives:
  - name: Connect in a remote session
    script:
      - Invoke-Command {{host}} { Connect-IscsiTarget -NodeAddress (Get-IscsiTarget).NodeAddress }
      - Get-IscsiSession -CimSession {{host}} | Register-IscsiSession
workarounds:
  - name: Connect without persistence
    script:
      - Get-IscsiTarget -CimSession {{host}} | Connect-IscsiTarget
  - name: Live migrate the VM
    script:
      - Move-ClusterVirtualMachineRole {{vm}} -Node {{other}}
explanation: >-
  {{host}} had no session with the iSCSI target, although the path worked. CSV redirected the I/O of its VMs over the cluster network,
  which is slower.
prevention: >-
  Connect with -IsPersistent $true, so that the session returns after a restart, and check the CSV state before you resume a node.
lab: build-it-and-prove-it
