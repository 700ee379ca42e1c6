# Leaves out the empty host.
mustFail: [failover-clustering, quorum]
script:
  - New-Cluster -Name CLU1 -Node HV01, HV02 -StaticAddress 10.0.0.50 -NoStorage
  - Get-ClusterAvailableDisk -Cluster CLU1 | Add-ClusterDisk
  - Add-ClusterSharedVolume -Name '{{lun.large}}' -Cluster CLU1
  - Set-ClusterQuorum -Cluster CLU1 -DiskWitness '{{lun.small}}'
  - Move-VMStorage -VMName PLANNING -ComputerName HV01 -DestinationStoragePath C:\ClusterStorage\Volume1\PLANNING
  - Move-VMStorage -VMName QUALITY -ComputerName HV02 -DestinationStoragePath C:\ClusterStorage\Volume1\QUALITY
  - settle
  - Add-ClusterVirtualMachineRole -VMName PLANNING -Cluster CLU1
  - Add-ClusterVirtualMachineRole -VMName QUALITY -Cluster CLU1
  - Set-VMReplicationServer -ComputerName {{link.fast}} -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $false
  - New-VMReplicationAuthorizationEntry -ComputerName {{link.fast}} -AllowedPrimaryServer HV11.contoso.com -ReplicaStorageLocation D:\Replicas -TrustGroup Zlin
  - Enable-NetFirewallRule -CimSession {{link.fast}} -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
  - Enable-VMReplication -ComputerName HV11 -VMName ROBOTS -ReplicaServerName {{link.fast}}.contoso.com -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 30
  - Start-VMInitialReplication -ComputerName HV11 -VMName ROBOTS
  - settle
  - Connect-VMNetworkAdapter -ComputerName {{link.fast}} -VMName ROBOTS -SwitchName LAN
