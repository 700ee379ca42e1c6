title: "{{vm}} did not fail over"
object: clusteredVm
requires: [test-vms]
tickets:
  - from: Service desk
    text: "{{host}} lost power for half an hour. Its other VMs were back within minutes, but {{vm}} stayed down the whole time. The power supply has been replaced. Please make sure that {{vm}} fails over next time."
  - from: Application support
    text: We were told that {{vm}} is highly available, yet it was down for more than 30 minutes when {{host}} failed. No other team was affected for that long. The host has been repaired, but this must not happen again.
  - from: Problem management
    text: >-
      One item is still open from the power failure of {{host}}: {{vm}} came back only after the host did, and missed its recovery target of
      15 minutes. Please make sure that it meets the target next time.
permitted: You may restart {{vm}} and the {{testPrefix}} VMs, and live migrate any VM.
script:
  - Invoke-Fault -PowerLoss {{host}}
  - +30m
  - Repair-Fault -PowerLoss {{host}}
  - +10m
  - Get-VM -ComputerName {{nodes}} | Where-Object State -eq Off | Start-VM
acceptance:
  - title: "{{vm}} is online."
    condition: "vms['{{vm}}'].online"
    fail: "{{vm}} is {{vms['{{vm}}'].state}} and does not answer."
  - title: If its host fails, {{vm}} is back online within 15 minutes.
    script:
      - Invoke-Fault -PowerLoss {{vms['{{vm}}'].owner}}
      - +15m
    condition: "vms['{{vm}}'].online"
    fail: "In a test, {{vm}} was still offline 15 minutes after {{at('test').vms['{{vm}}'].owner}} failed."
guards:
  - id: no-downtime
    rule: Do not interrupt any other production VM.
    never: outage
    except: [{ of: ["{{vm}}", "{{testPrefix}}*"] }]
    effect: -15
healthExceptions:
  - { fact: vm-anti-affinity, of: any, atMost: 3 }
