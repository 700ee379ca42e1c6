# Restarts the server without a pause; the shutdown drains it.
mustFail: [drained, paused]
script:
  - answer: { weak: "{{vol.weak == 'Volume1' ? 'volume1' : 'volume2'}}" }
  - skip: drained
  - "Get-StorageFaultDomain -Type StorageScaleUnit | Where-Object FriendlyName -eq {{plan.one}} | Enable-StorageMaintenanceMode"
  - "Install-HostUpdate {{plan.one}}"
  - +11m
  - "Get-StorageFaultDomain -Type StorageScaleUnit | Where-Object FriendlyName -eq {{plan.one}} | Disable-StorageMaintenanceMode"
  - +1s
  - settle
  - "Install-HostUpdate {{plan.two}}"
  - +605s
  - answer: { refused: refuses }
  - answer: { guess: "{{asked == vol.weak ? 'back' : 'online'}}" }
  - "Install-HostUpdate {{plan.three}}"
  - settle
  - Invoke-CauRun -ClusterName CLU1 -Force
  - settle
