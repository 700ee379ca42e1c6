mustFail: [memory]
script:
  - Set-VMReplicationServer -ComputerName HV01, {{turin.small}} -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $true -DefaultStorageLocation D:\Replicas
  - Enable-NetFirewallRule -CimSession HV01, {{turin.small}} -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
  - Enable-VMReplication -VMName {{apps.critical}} -ComputerName HV01 -ReplicaServerName {{turin.small}} -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 30
  - Enable-VMReplication -VMName {{apps.standard}} -ComputerName HV01 -ReplicaServerName {{turin.small}} -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 300
  - Get-VM -ComputerName HV01 | Start-VMInitialReplication
  - settle
  - New-VMSwitch Production -ComputerName {{turin.small}} -NetAdapterName NIC1
  - Get-VM -ComputerName {{turin.small}} | Get-VMNetworkAdapter | Connect-VMNetworkAdapter -SwitchName Production
  - Get-VM -ComputerName {{turin.small}} | Set-VMMemory -StartupBytes 8GB
