# Thinks that a retired drive counts as lost, and that the pool repairs at once.
mustFail: [copies, wait]
script:
  - +2s
  - answer: { server: "{{slow.host == 'HV01' ? 'hv01' : slow.host == 'HV02' ? 'hv02' : slow.host == 'HV03' ? 'hv03' : 'hv04'}}" }
  - answer: { spread: both }
  - answer: { amount: "{{double(6 * fit.gb) / double(4 * fit.bays)}}" }
  - answer: { copies: two }
  - "Get-PhysicalDisk -CimSession CLU1 | Where-Object OperationalStatus -eq 'Abnormal Latency' | Set-PhysicalDisk -Usage Retired"
  - settle
  - "Get-PhysicalDisk | Where-Object OperationalStatus -ne OK | Remove-PhysicalDisk"
  - answer: { votes: "{{4 * fit.bays - 1}}" }
  - +10s
  - answer: { wait: 0 }
  - "Invoke-Fault -Drive {{slow.next}} -Condition Pulled"
  - settle
