# Moves WEB01 while it is off. After its next start on HV03, it is stuck again.
mustFail: [mode-on, to-older]
script:
  - Move-ClusterVirtualMachineRole -Name APP01 -Node HV03 -MigrationType Live
  - settle
  - answer: { to-older-guess: stays }
  - Move-ClusterVirtualMachineRole -Name WEB01 -Node HV01 -MigrationType Live
  - answer: { cause: features }
  - Stop-VM -Name WEB01 -ComputerName HV03
  - settle
  - Move-ClusterGroup WEB01 -Node HV01
  - settle
  - Start-ClusterGroup -Name WEB01
  - settle
  - skip: mode-on
  - skip: to-older
  - answer: { blocked-vm: "{{stuck.answer}}" }
  - Connect-VMNetworkAdapter -VMName {{stuck.vm}} -ComputerName HV03 -SwitchName Production
  - Stop-VM -Name SHOP01 -ComputerName HV03
  - settle
  - Set-VMProcessor -VMName SHOP01 -ComputerName HV03 -CompatibilityForMigrationEnabled $true
  - Start-ClusterGroup -Name SHOP01 -Cluster CLU1
  - settle
  - Move-ClusterVirtualMachineRole -Name SHOP01 -Node HV02 -MigrationType Live -Cluster CLU1
  - settle
