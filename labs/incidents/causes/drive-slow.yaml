title: A drive has abnormal latency
topic: storage-spaces-direct
symptom: storage-unhealthy
variants: [{ slot: 2 }, { slot: 4 }]
setup:
  - Invoke-Fault -Drive {{other}}-{{slot}} -Condition Slow
evidence:
  - query: Get-HealthFault -CimSession {{cluster}}
    shows: '{{other}}, Slot {{slot}}'
    text: The Health Service gives the location and the serial number of the drive.
  - query: Get-PhysicalDisk -CimSession {{cluster}}
    shows: Abnormal Latency
    text: 'One drive of {{other}} still responds, but slowly. No setting repairs hardware, so a technician must replace it.'
    look: Volumes are stored on the drives of the pool, so a warning can come from one drive. Find out whether any physical drive is unhealthy, and why.
repairHint: Have a technician replace the drive. Repair-Fault needs its serial number.
repair:
  - Repair-Fault -Drive (Get-PhysicalDisk -CimSession {{cluster}} | Where-Object OperationalStatus -eq 'Abnormal Latency').SerialNumber
  - settle
alternatives:
  - name: Retire it first
    script:
      - Get-StorageNode -Name {{other}}* | Get-PhysicalDisk -PhysicallyConnected | Where-Object SlotNumber -in {{slot}} | Set-PhysicalDisk -Usage Retired
      - settle
      - Repair-Fault -Drive {{other}}-{{slot}}
  - name: Retire and remove it first
    script:
      - Get-StorageNode -Name {{other}}* | Get-PhysicalDisk -PhysicallyConnected | Where-Object SlotNumber -in {{slot}} | Set-PhysicalDisk -Usage Retired
      - settle
      - Remove-PhysicalDisk -StoragePoolFriendlyName '{{pool}}' -PhysicalDisks (Get-StorageNode -Name {{other}}* | Get-PhysicalDisk -PhysicallyConnected | Where-Object SlotNumber -in {{slot}})
      - Repair-Fault -Drive {{other}}-{{slot}}
workarounds:
  - name: Only retire it
    script:
      - Get-StorageNode -Name {{other}}* | Get-PhysicalDisk -PhysicallyConnected | Where-Object SlotNumber -in {{slot}} | Set-PhysicalDisk -Usage Retired
      - settle
explanation: >-
  The drive in slot {{slot}} of {{other}} responded much more slowly than the others. It stayed in use, and because volumes are spread
  over all drives, it slowed down every volume.
prevention: >-
  Alert on the operational status of drives, not only on the health of volumes. Retire a slow drive until it can be replaced.
lab: the-slow-drive
