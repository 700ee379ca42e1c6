mustFail: [rto]
script:
  - Set-VMReplicationServer -ComputerName HV01, {{turin.large}} -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $true -DefaultStorageLocation D:\Replicas
  - Enable-NetFirewallRule -CimSession HV01, {{turin.large}} -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
  - Enable-VMReplication -VMName {{apps.critical}} -ComputerName HV01 -ReplicaServerName {{turin.large}} -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 30
  - Enable-VMReplication -VMName {{apps.standard}} -ComputerName HV01 -ReplicaServerName {{turin.large}} -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 300
  - Get-VM -ComputerName HV01 | Start-VMInitialReplication
  - settle
