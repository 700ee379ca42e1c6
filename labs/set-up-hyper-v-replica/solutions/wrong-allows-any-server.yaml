# Accepts replicas from any server instead of authorizing HV01.
mustFail: [authorized, meets-rpo, history, replicating, test-online, test-removed]
script:
  - answer: { bandwidth: "{{changeRate * 8}}" }
  - answer: { initial-time: "{{double(fileServerSize) * 0.0239}}" }
  - Add-ClusterGroup -Cluster CLU2 -Name BROKER1 -GroupType VMReplicaBroker
  - Set-VMReplicationServer -ComputerName HV12 -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $true -DefaultStorageLocation C:\ClusterStorage\CSV1
  - Enable-NetFirewallRule -CimSession HV11, HV12 -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
