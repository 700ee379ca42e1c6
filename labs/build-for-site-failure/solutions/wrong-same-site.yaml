mustFail: [rpo, rto, memory, planned-failover]
script:
  - Set-VMReplicationServer -ComputerName HV01, HV02 -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $true -DefaultStorageLocation D:\Replicas
  - Enable-NetFirewallRule -CimSession HV01, HV02 -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
  - Enable-VMReplication -VMName {{apps.critical}} -ComputerName HV01 -ReplicaServerName HV02 -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 30
  - Enable-VMReplication -VMName {{apps.standard}} -ComputerName HV01 -ReplicaServerName HV02 -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 300
  - Get-VM -ComputerName HV01 | Start-VMInitialReplication
  - settle
  - New-VMSwitch Production -ComputerName HV02 -NetAdapterName NIC1
  - Get-VM -ComputerName HV02 | Get-VMNetworkAdapter | Connect-VMNetworkAdapter -SwitchName Production
