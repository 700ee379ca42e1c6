title: The primary server is not authorized
topic: hyper-v-replica
symptom: replication-critical
variants: [{ entry: "*.corp.contoso.com" }, { entry: "*.contoso.local" }]
age: [1h, 3h]
setup:
  - New-VMReplicationAuthorizationEntry {{entry}} -ReplicaStorageLocation D:\ -TrustGroup DEFAULT -ComputerName {{replicaHost}}
  - Remove-VMReplicationAuthorizationEntry {{authorized}} -ComputerName {{replicaHost}}
evidence:
  - query: Get-WinEvent -ComputerName {{host}} -FilterHashtable @{LogName='Microsoft-Windows-Hyper-V-VMMS-Admin'; Id=32022} | Format-List Message
    shows: '0x80070005'
    text: Event 32022 reports that access was denied.
  - query: Get-VMReplication -ComputerName {{host}} | Format-Table Name, State, PrimaryServer
    shows: 'Error {{primaryName}}'
    text: Replication has stopped. The changes are sent under the name {{primaryName}}, which an authorization entry must match.
  - query: Get-VMReplicationAuthorizationEntry -ComputerName {{replicaHost}}
    shows: '{{entry}}'
    text: The only authorization entry does not match {{primaryName}}, which Get-VMReplication lists as PrimaryServer. So {{replicaHost}} refuses the changes.
    look: A Replica server decides which servers may send to it. Look at the replication configuration of {{replicaHost}}.
repairHint: Authorize the name under which the changes are sent. Then resume replication for each VM.
repair:
  - New-VMReplicationAuthorizationEntry {{primaryName}} -ReplicaStorageLocation D:\ -TrustGroup DEFAULT -ComputerName {{replicaHost}}
alternatives:
  - name: Replace the entry with one for the domain
    script:
      - Get-VMReplicationAuthorizationEntry -ComputerName {{replicaHost}} | Remove-VMReplicationAuthorizationEntry
      - New-VMReplicationAuthorizationEntry *.contoso.com -ReplicaStorageLocation D:\ -TrustGroup DEFAULT -ComputerName {{replicaHost}}
workarounds:
  - name: Allow any server
    script:
      - Set-VMReplicationServer -ComputerName {{replicaHost}} -ReplicationAllowedFromAnyServer $true -DefaultStorageLocation D:\
explanation: >-
  The authorization entry on {{replicaHost}} had been replaced with {{entry}}, which does not match {{primaryName}}. The Replica server
  was reachable, but refused the changes.
prevention: >-
  Before you change authorization entries, list the primary servers with Get-VMReplication. Authorize a cluster by the name of its
  Replica Broker.
lab: recover-at-a-second-site
