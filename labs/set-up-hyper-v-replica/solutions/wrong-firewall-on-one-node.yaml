# Enables the firewall rule only on the node that will host the replica.
mustFail: [firewall, meets-rpo, history, replicating, test-online, test-removed]
script:
  - answer: { bandwidth: "{{changeRate * 8}}" }
  - answer: { initial-time: "{{double(fileServerSize) * 0.0239}}" }
  - Add-ClusterGroup -Cluster CLU2 -Name BROKER1 -GroupType VMReplicaBroker
  - Set-VMReplicationServer -ComputerName HV11 -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $false
  - New-VMReplicationAuthorizationEntry -ComputerName HV11 -AllowedPrimaryServer HV01.contoso.com -ReplicaStorageLocation C:\ClusterStorage\CSV1 -TrustGroup Lyon
  - Enable-NetFirewallRule -CimSession HV11 -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
