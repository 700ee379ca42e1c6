title: An ISO file on a local disk
topic: live-migration
symptom: move-fails
variants: [{ iso: 'C:\ISO\setup.iso' }, { iso: 'C:\Temp\tools.iso' }]
setup: ["Set-VMDvdDrive -VMName {{vm}} -ComputerName {{host}} -Path '{{iso}}'"]
evidence:
  - query: Get-VMDvdDrive -VMName {{vm}} -ComputerName {{host}}
    shows: "{{iso}}"
    text: The DVD drive holds a file on a local disk.
repair: ["Set-VMDvdDrive -VMName {{vm}} -ComputerName {{host}} -Path $null"]
alternatives:
  - { name: Remove the drive, script: ["Get-VMDvdDrive -VMName {{vm}} -ComputerName {{host}} | Remove-VMDvdDrive"] }
workarounds:
  - { name: Restart the VM, script: ["Restart-VM {{vm}} -ComputerName {{host}} -Force", settle] }
explanation: "{{vm}} had {{iso}} in its DVD drive, which {{other}} cannot open."
prevention: Eject ISO files after use.
lab: drain-a-node
