# Blames another server, and only the volume that users complain about.
mustFail: [server, spread]
script:
  - +2s
  - answer: { server: "{{slow.host == 'HV01' ? 'hv02' : 'hv01'}}" }
  - answer: { server: "{{slow.host == 'HV01' ? 'hv02' : 'hv01'}}" }
  - answer: { spread: first }
  - answer: { spread: first }
  - answer: { amount: "{{double(6 * fit.gb) / double(4 * fit.bays)}}" }
  - answer: { copies: three }
  - "Get-PhysicalDisk -CimSession CLU1 | Where-Object OperationalStatus -eq 'Abnormal Latency' | Set-PhysicalDisk -Usage Retired"
  - settle
  - "Get-PhysicalDisk | Where-Object OperationalStatus -ne OK | Remove-PhysicalDisk"
  - answer: { votes: "{{4 * fit.bays - 1}}" }
  - +10s
  - answer: { wait: 15 }
  - "Invoke-Fault -Drive {{slow.next}} -Condition Pulled"
  - settle
