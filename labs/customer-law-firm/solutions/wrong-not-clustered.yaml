# Stores the VMs on the CSV, but does not make them highly available.
mustFail: [failover-clustering, live-migration, processor-compatibility]
script:
  - New-Cluster -Name CLU1 -Node HV01, HV02, HV03 -StaticAddress 10.0.0.50 -NoStorage
  - Enable-ClusterStorageSpacesDirect -CimSession CLU1
  - settle
  - New-Volume -StoragePoolFriendlyName S2D* -FriendlyName Volume1 -FileSystem CSVFS_ReFS -Size 1TB -CimSession CLU1
  - Move-VMStorage -VMName CASES -ComputerName HV01 -DestinationStoragePath C:\ClusterStorage\Volume1\CASES
  - Move-VMStorage -VMName BILLING -ComputerName HV02 -DestinationStoragePath C:\ClusterStorage\Volume1\BILLING
  - Move-VMStorage -VMName ARCHIVE -ComputerName HV03 -DestinationStoragePath C:\ClusterStorage\Volume1\ARCHIVE
  - settle
  - Set-VMReplicationServer -ComputerName HV04 -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $false
  - New-VMReplicationAuthorizationEntry -ComputerName HV04 -AllowedPrimaryServer HV11.contoso.com -ReplicaStorageLocation D:\Replicas -TrustGroup Thun
  - Enable-NetFirewallRule -CimSession HV04 -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
  - Enable-VMReplication -ComputerName HV11 -VMName NOTARY -ReplicaServerName HV04.contoso.com -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 900
  - Start-VMInitialReplication -ComputerName HV11 -VMName NOTARY
  - settle
  - Connect-VMNetworkAdapter -ComputerName HV04 -VMName NOTARY -SwitchName LAN
