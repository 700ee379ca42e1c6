# Takes the capacity of the drive for the data on it.
mustFail: [amount]
script:
  - +2s
  - answer: { server: "{{slow.host == 'HV01' ? 'hv01' : slow.host == 'HV02' ? 'hv02' : slow.host == 'HV03' ? 'hv03' : 'hv04'}}" }
  - answer: { spread: both }
  - answer: { amount: 4096 }
  - answer: { copies: three }
  - "Get-PhysicalDisk -CimSession CLU1 | Where-Object OperationalStatus -eq 'Abnormal Latency' | Set-PhysicalDisk -Usage Retired"
  - settle
  - "Get-PhysicalDisk | Where-Object OperationalStatus -ne OK | Remove-PhysicalDisk"
  - answer: { votes: "{{4 * fit.bays - 1}}" }
  - +10s
  - answer: { wait: 15 }
  - "Invoke-Fault -Drive {{slow.next}} -Condition Pulled"
  - settle
