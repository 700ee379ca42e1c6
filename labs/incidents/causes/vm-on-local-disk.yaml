title: A clustered VM has a disk on local storage
topic: failover-clustering
symptom: no-failover
age: [13h, 17h] # before any second cause, whose settings would be removed with the role
setup:
  - Remove-ClusterGroup {{vm}} -RemoveResources -Force
  - New-VHD D:\{{vm}}-Data.vhdx -SizeBytes 20GB -ComputerName {{host}}
  - Add-VMHardDiskDrive -VMName {{vm}} -ComputerName {{host}} -Path D:\{{vm}}-Data.vhdx
  - Add-ClusterVirtualMachineRole -VMName {{vm}}
evidence:
  - query: Get-VMHardDiskDrive -VMName {{vm}} -ComputerName {{host}} | Format-List Path
    shows: 'D:\'
    text: One virtual hard disk is on drive D of {{host}}, which no other node can open. Shared storage is under C:\ClusterStorage.
    look: In a failover, another node must open all files of {{vm}}. Look at where they are.
repairHint: Move the storage of the VM to a Cluster Shared Volume.
repair:
  - Move-VMStorage {{vm}} -ComputerName {{host}} -DestinationStoragePath C:\ClusterStorage\{{volume}}\{{vm}}
alternatives:
  - name: Move only that disk
    script:
      - Move-VMStorage {{vm}} -ComputerName {{host}} -Vhds @{SourceFilePath='D:\{{vm}}-Data.vhdx'; DestinationFilePath='C:\ClusterStorage\{{otherVolume}}\{{vm}}-Data.vhdx'}
workarounds:
  - name: Detach the disk
    script: ["Get-VMHardDiskDrive -VMName {{vm}} -ComputerName {{host}} | Where-Object Path -like D:* | Remove-VMHardDiskDrive"]
explanation: When {{vm}} was made highly available, its data disk was left on a local drive of {{host}}. No other node could open it, so the VM could not start elsewhere.
prevention: Keep all files of a clustered VM on shared storage, and live migrate it once after you create its role.
lab: move-a-running-vm-to-new-storage
