title: The only adapter for cluster traffic is disabled
topic: failover-clustering
symptom: node-down
age: [1h, 4h]
setup:
  - (Get-ClusterNetwork {{managementNetwork}}).Role = 0
  - Disable-NetAdapter {{migrationNetwork}} -CimSession {{host}} -Confirm:$false
evidence:
  - query: Get-NetAdapter -CimSession {{host}}
    shows: Disabled
    text: The {{migrationNetwork}} adapter of {{host}} is disabled.
  - query: Get-ClusterNetwork
    shows: None
    text: The cluster may not use {{managementNetwork}} instead.
repair:
  - Enable-NetAdapter {{migrationNetwork}} -CimSession {{host}}
  - (Get-ClusterNetwork {{managementNetwork}}).Role = 3
alternatives:
  - name: Only enable the adapter
    script: ["Invoke-Command {{host}} { Enable-NetAdapter {{migrationNetwork}} }"]
workarounds:
  - name: Only allow heartbeats on the management network
    script: ["(Get-ClusterNetwork {{managementNetwork}}).Role = 3"]
explanation: The {{migrationNetwork}} adapter of {{host}} was left disabled. The host still answered on {{managementNetwork}}, but that network was excluded from cluster use, so no heartbeats arrived.
prevention: Allow cluster communication on at least two networks.
lab: build-it-and-prove-it
