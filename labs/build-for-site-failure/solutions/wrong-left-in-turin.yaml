mustFail: [rpo, rto, memory, planned-failover]
script:
  - Set-VMReplicationServer -ComputerName HV01, {{turin.large}} -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $true -DefaultStorageLocation D:\Replicas
  - Enable-NetFirewallRule -CimSession HV01, {{turin.large}} -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
  - Enable-VMReplication -VMName {{apps.critical}} -ComputerName HV01 -ReplicaServerName {{turin.large}} -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 30
  - Enable-VMReplication -VMName {{apps.standard}} -ComputerName HV01 -ReplicaServerName {{turin.large}} -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 300
  - Get-VM -ComputerName HV01 | Start-VMInitialReplication
  - settle
  - New-VMSwitch Production -ComputerName {{turin.large}} -NetAdapterName NIC1
  - Get-VM -ComputerName {{turin.large}} | Get-VMNetworkAdapter | Connect-VMNetworkAdapter -SwitchName Production
  - Stop-VM ERP01 -ComputerName HV01
  - settle
  - Start-VMFailover ERP01 -ComputerName HV01 -Prepare
  - settle
  - Start-VMFailover ERP01 -ComputerName {{turin.large}}
  - Set-VMReplication ERP01 -ComputerName {{turin.large}} -Reverse
  - Start-VM ERP01 -ComputerName {{turin.large}}
  - settle
