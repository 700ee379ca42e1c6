title: A drive has failed
topic: storage-spaces-direct
symptom: storage-unhealthy
variants: [{ slot: 1 }, { slot: 3 }]
setup:
  - Invoke-Fault -Drive {{host}}-{{slot}}
evidence:
  - query: Get-HealthFault -CimSession {{cluster}}
    shows: '{{host}}, Slot {{slot}}'
    text: The Health Service gives the location and the serial number of the drive.
  - query: Get-PhysicalDisk -CimSession {{cluster}} | Where-Object HealthStatus -ne Healthy
    shows: Failed Media
    text: 'One drive of {{host}} is not healthy. No setting repairs hardware, so a technician must replace it.'
    look: Volumes are stored on the drives of the pool, so a warning can come from one drive. Find out whether any physical drive is unhealthy, and why.
repairHint: Have a technician replace the drive. Repair-Fault needs its serial number.
repair:
  - Repair-Fault -Drive (Get-PhysicalDisk -CimSession {{cluster}} | Where-Object OperationalStatus -eq 'Failed Media').SerialNumber
  - settle
alternatives:
  - name: Remove it from the pool first
    script:
      - Remove-PhysicalDisk -StoragePoolFriendlyName '{{pool}}' -PhysicalDisks (Get-StorageNode -Name {{host}}* | Get-PhysicalDisk -PhysicallyConnected | Where-Object SlotNumber -in {{slot}})
      - Repair-Fault -Drive {{host}}-{{slot}}
      - Get-StoragePool S2D* | Optimize-StoragePool
workarounds:
  - name: Only remove it from the pool
    script:
      - Remove-PhysicalDisk -StoragePoolFriendlyName '{{pool}}' -PhysicalDisks (Get-StorageNode -Name {{host}}* | Get-PhysicalDisk -PhysicallyConnected | Where-Object SlotNumber -in {{slot}})
  - name: Repair the volumes
    script:
      - Get-VirtualDisk | Repair-VirtualDisk
explanation: >-
  The drive in slot {{slot}} of {{host}} had failed. Storage Spaces Direct retires a failed drive and rebuilds its data in the reserve
  capacity, but that reserve is missing until the drive is replaced.
prevention: >-
  Alert on Health Service faults, keep spare drives on site, and leave the capacity of one drive per server unallocated.
lab: no-san
