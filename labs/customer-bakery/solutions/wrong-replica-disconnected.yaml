# The replica has no virtual switch.
mustFail: [hyper-v-replica]
script:
  - New-Cluster -Name CLU1 -Node HV01, HV02 -StaticAddress 10.0.0.50 -NoStorage
  - Set-ClusterQuorum -Cluster CLU1 -FileShareWitness '\\{{share.good}}\Spare'
  - Enable-ClusterStorageSpacesDirect -CimSession CLU1
  - settle
  - New-Volume -StoragePoolFriendlyName S2D* -FriendlyName Volume1 -FileSystem CSVFS_ReFS -Size 1TB -CimSession CLU1
  - Move-VMStorage -VMName RECIPES -ComputerName HV01 -DestinationStoragePath C:\ClusterStorage\Volume1\RECIPES
  - Move-VMStorage -VMName TILLS -ComputerName HV02 -DestinationStoragePath C:\ClusterStorage\Volume1\TILLS
  - settle
  - Add-ClusterVirtualMachineRole -VMName RECIPES -Cluster CLU1
  - Add-ClusterVirtualMachineRole -VMName TILLS -Cluster CLU1
  - Set-VMReplicationServer -ComputerName {{link.fast}} -ReplicationEnabled $true -AllowedAuthenticationType Kerberos -ReplicationAllowedFromAnyServer $false
  - New-VMReplicationAuthorizationEntry -ComputerName {{link.fast}} -AllowedPrimaryServer HV11.contoso.com -ReplicaStorageLocation D:\Replicas -TrustGroup Arras
  - Enable-NetFirewallRule -CimSession {{link.fast}} -DisplayName 'Hyper-V Replica HTTP Listener (TCP-In)'
  - Enable-VMReplication -ComputerName HV11 -VMName OVENS -ReplicaServerName {{link.fast}}.contoso.com -ReplicaServerPort 80 -AuthenticationType Kerberos -ReplicationFrequencySec 300
  - Start-VMInitialReplication -ComputerName HV11 -VMName OVENS
  - settle
