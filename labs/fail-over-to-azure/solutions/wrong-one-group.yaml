mustFail: [ordered]
script:
  - Set-AzRecoveryServicesAsrVaultContext -Vault (Get-AzRecoveryServicesVault -Name ContosoVault)
  - "New-AzRecoveryServicesAsrPolicy -Name Standard -ReplicationProvider HyperVReplicaAzure -ReplicationFrequencyInSeconds 300 -NumberOfRecoveryPointsToRetain {{retained}}"
  - New-AzRecoveryServicesAsrProtectionContainerMapping -Name LyonToAzure -Policy Standard -PrimaryProtectionContainer Lyon
  - New-AzRecoveryServicesAsrReplicationProtectedItem -Name WEB01 -ProtectableItem WEB01 -ProtectionContainerMapping LyonToAzure
  - settle
  - New-AzRecoveryServicesAsrRecoveryPlan Shop -ReplicationProtectedItem DC01, SQL01, WEB01
  - skip: ordered
  - answer: { test-time: 20 }
  - Start-AzRecoveryServicesAsrTestFailoverJob -RecoveryPlan Shop -Direction PrimaryToRecovery
  - settle
  - Start-AzRecoveryServicesAsrTestFailoverCleanupJob -RecoveryPlan Shop
  - Invoke-Fault -Site Lyon
  - Start-AzRecoveryServicesAsrUnplannedFailoverJob -RecoveryPlan Shop -Direction PrimaryToRecovery
  - settle
  - Start-AzRecoveryServicesAsrCommitFailoverJob -RecoveryPlan Shop
  - answer: { data-loss: "{{replications['SQL01'].lost}}" }
  - answer: { downtime: "{{recoveryPlans['Shop'].failover.seconds / 60.0}}" }
