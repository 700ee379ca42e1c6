title: No cluster network is allowed for live migration
topic: live-migration
symptom: drain-fails
setup:
  - Get-ClusterResourceType 'Virtual Machine' | Set-ClusterParameter MigrationExcludeNetworks ((Get-ClusterNetwork).Id -join ';')
evidence:
  - query: Get-ClusterResourceType 'Virtual Machine' -Cluster {{cluster}} | Get-ClusterParameter MigrationExcludeNetworks | Format-List Value
    shows: ";"
    text: The value lists the networks that live migration may not use. The semicolon separates two IDs, so both cluster networks are excluded.
    look: A drain copies the memory of each VM to another node. Look at the cluster's settings for live migration.
repair:
  - Get-ClusterResourceType 'Virtual Machine' -Cluster {{cluster}} | Set-ClusterParameter MigrationExcludeNetworks (Get-ClusterNetwork {{managementNetwork}} -Cluster {{cluster}}).Id
alternatives:
  - name: Allow all networks
    script: ["Get-ClusterResourceType 'Virtual Machine' | Set-ClusterParameter MigrationExcludeNetworks ''"]
  - name: Clear the value
    script: ["Get-ClusterResourceType 'Virtual Machine' | Set-ClusterParameter MigrationExcludeNetworks $null"]
  - name: Delete the parameter
    script:
      - Get-ClusterResourceType 'Virtual Machine' | Set-ClusterParameter -Name MigrationExcludeNetworks -Delete
workarounds:
  - name: Use quick migration
    script: ["Get-VM -ComputerName {{host}} | ForEach-Object { Move-ClusterVirtualMachineRole $_.Name -Node {{other}} -MigrationType Quick }"]
explanation: MigrationExcludeNetworks listed {{migrationNetwork}} as well as {{managementNetwork}}. Both networks were up, but live migration could use neither (0x800713AB).
prevention: Test a live migration after each change to the cluster networks.
lab: the-vm-that-would-not-settle
