# Thinks that a retired drive counts as lost, and that the pool repairs at once.
mustFail: [copies, wait]
script:
  - answer: { server: "{{slow.host == 'HV01' ? 'hv01' : slow.host == 'HV02' ? 'hv02' : slow.host == 'HV03' ? 'hv03' : 'hv04'}}" }
  - answer: { spread: both }
  - answer: { amount: "{{double(6 * fit.gb) / double(4 * fit.bays)}}" }
  - answer: { copies: two }
  - "Set-PhysicalDisk {{slow.drive}} -Usage Retired"
  - settle
  - "Remove-PhysicalDisk {{slow.drive}}"
  - answer: { votes: "{{4 * fit.bays - 1}}" }
  - +10s
  - answer: { wait: 0 }
  - "Invoke-Fault -Drive {{slow.next}} -Condition Pulled"
  - settle
