# Disconnects the VM, which lets it move but leaves it without a network.
mustFail: [reconnected, vm-network, no-outage]
script:
  - Move-ClusterVirtualMachineRole -Name APP01 -Node HV03 -MigrationType Live
  - settle
  - answer: { to-older-guess: stays }
  - Move-ClusterVirtualMachineRole -Name WEB01 -Node HV01 -MigrationType Live
  - answer: { cause: features }
  - Stop-VM -Name WEB01 -ComputerName HV03
  - settle
  - Set-VMProcessor -VMName WEB01 -ComputerName HV03 -CompatibilityForMigrationEnabled $true
  - Start-ClusterGroup -Name WEB01
  - settle
  - Move-ClusterVirtualMachineRole -Name WEB01 -Node HV01 -MigrationType Live
  - settle
  - answer: { blocked-vm: "{{stuck.answer}}" }
  - Disconnect-VMNetworkAdapter -VMName {{stuck.vm}} -ComputerName HV03
  - Stop-VM -Name SHOP01 -ComputerName HV03
  - settle
  - Set-VMProcessor -VMName SHOP01 -ComputerName HV03 -CompatibilityForMigrationEnabled $true
  - Start-ClusterGroup -Name SHOP01 -Cluster CLU1
  - settle
  - Move-ClusterVirtualMachineRole -Name SHOP01 -Node HV02 -MigrationType Live -Cluster CLU1
  - settle
