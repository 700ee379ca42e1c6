mustFail: [wait, pulled]
script:
  - answer: { server: "{{slow.host == 'HV01' ? 'hv01' : slow.host == 'HV02' ? 'hv02' : slow.host == 'HV03' ? 'hv03' : 'hv04'}}" }
  - answer: { spread: both }
  - answer: { amount: "{{double(6 * fit.gb) / double(4 * fit.bays)}}" }
  - answer: { copies: three }
  - "Set-PhysicalDisk {{slow.drive}} -Usage Retired"
  - settle
  - "Remove-PhysicalDisk {{slow.drive}}"
  - answer: { votes: "{{4 * fit.bays - 1}}" }
  - +10s
  - answer: { wait: 15 }
  - "Set-PhysicalDisk {{slow.next}} -Usage Retired"
  - settle
  - "Invoke-Fault -Drive {{slow.next}} -Condition Pulled"
  - settle
