# The witness depends on the Internet line.
mustFail: [quorum]
script:
  - New-Cluster -Name CLU1 -Node HV01, HV02 -StaticAddress 10.0.0.50 -NoStorage
  - Get-ClusterAvailableDisk -Cluster CLU1 | Add-ClusterDisk
  - Add-ClusterSharedVolume -Name '{{lun.large}}' -Cluster CLU1
  - Set-ClusterQuorum -Cluster CLU1 -CloudWitness -AccountName contoso -AccessKey key
  - Move-VMStorage -VMName CHARTS -ComputerName HV01 -DestinationStoragePath C:\ClusterStorage\Volume1\CHARTS
  - Move-VMStorage -VMName BOOKING -ComputerName HV02 -DestinationStoragePath C:\ClusterStorage\Volume1\BOOKING
  - settle
  - Stop-VM -Name BOOKING -ComputerName HV02
  - Set-VMProcessor -VMName BOOKING -ComputerName HV02 -CompatibilityForMigrationEnabled $true
  - Start-VM -Name BOOKING -ComputerName HV02
  - Add-ClusterVirtualMachineRole -VMName CHARTS -Cluster CLU1
  - Add-ClusterVirtualMachineRole -VMName BOOKING -Cluster CLU1
  - Set-VMReplicationServer -ComputerName HV03 -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $false
  - New-VMReplicationAuthorizationEntry -ComputerName HV03 -AllowedPrimaryServer HV11.contoso.com -ReplicaStorageLocation D:\Replicas -TrustGroup Leoben
  - Enable-NetFirewallRule -CimSession HV03 -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
  - Enable-VMReplication -ComputerName HV11 -VMName LAB -ReplicaServerName HV03.contoso.com -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 30
  - Start-VMInitialReplication -ComputerName HV11 -VMName LAB
  - settle
  - Connect-VMNetworkAdapter -ComputerName HV03 -VMName LAB -SwitchName LAN
