title: An ISO file on a local disk
topic: live-migration
symptom: drain-fails
variants: [{ iso: 'C:\ISO\setup.iso' }, { iso: 'C:\Temp\backup-agent.iso' }]
setup:
  - Set-VMDvdDrive -VMName {{vm}} -ComputerName {{host}} -Path '{{iso}}' -AllowUnverifiedPaths
evidence:
  - query: Get-VMDvdDrive -VMName {{vm}} -ComputerName {{host}}
    shows: "{{iso}}"
    text: The DVD drive holds a file on a local disk of {{host}}, which no other node can open.
    look: A VM can move only if the other node can reach everything that it uses. Look at the virtual hardware of {{vm}}.
repairHint: Eject the file from the DVD drive, and drain the node again.
repair:
  - Set-VMDvdDrive -VMName {{vm}} -ComputerName {{host}} -Path $null
alternatives:
  - name: Remove the DVD drive
    script: ["Get-VMDvdDrive -VMName {{vm}} -ComputerName {{host}} | Remove-VMDvdDrive"]
  - name: Use a file on a CSV
    script: ['Set-VMDvdDrive -VMName {{vm}} -ComputerName {{host}} -Path C:\ClusterStorage\{{volume}}\setup.iso']
  - name: Copy the file to a CSV
    script:
      - Invoke-Command {{host}} { Copy-Item '{{iso}}' C:\ClusterStorage\{{volume}}\copy.iso }
      - Set-VMDvdDrive -VMName {{vm}} -ComputerName {{host}} -Path C:\ClusterStorage\{{volume}}\copy.iso
  - name: Eject the file, fail back and start over
    script:
      - Get-VM {{vm}} -ComputerName {{host}} | Get-VMDvdDrive | Set-VMDvdDrive -Path $null
      - Resume-ClusterNode {{host}} -Failback Immediate
      - settle
workarounds:
  - name: Remove the clustered role
    script: ["Remove-ClusterGroup {{vm}} -RemoveResources -Force"]
explanation: "{{vm}} had {{iso}} in its DVD drive. That file is on a local disk of {{host}}, so no other node could open it."
prevention: Store ISO files on a CSV or a file share, and eject them after use.
lab: patch-a-host-without-downtime
