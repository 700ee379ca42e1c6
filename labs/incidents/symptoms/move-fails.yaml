title: "{{vm}} will not move to {{other}}"
object: standaloneVm
requires: [kerberos]
tickets:
  - from: Patch management
    text: "Our script moves VMs between the two hosts from ADMIN01. It worked last month, but now it stops at this line: `Move-VM {{vm}} {{other}} -ComputerName {{host}}{{moveOptions}}`"
  - from: Operations
    text: "We need {{vm}} on {{other}} before work on {{host}} begins. The usual command from our runbook fails on ADMIN01: `Move-VM {{vm}} {{other}} -ComputerName {{host}}{{moveOptions}}`"
  - from: Capacity planning
    text: >-
      We are rebalancing the hosts, and {{vm}} is the first VM on our list. It is still on {{host}}, because this command returns an error
      on ADMIN01: `Move-VM {{vm}} {{other}} -ComputerName {{host}}{{moveOptions}}`
permitted: >-
  You may change settings on both hosts and in the domain.
script: ["Move-VM {{vm}} {{other}} -ComputerName {{host}}{{moveOptions}}", settle]
finish: ["Move-VM {{vm}} {{other}} -ComputerName {{host}}{{moveOptions}}"]
acceptance:
  - title: "{{vm}} is online on {{other}}."
    condition: "vms['{{vm}}'].owner == '{{other}}' && vms['{{vm}}'].online && vms['{{vm}}'].networkConnected"
    fail: "{{vm}} is on {{vms['{{vm}}'].owner}} and {{vms['{{vm}}'].online && vms['{{vm}}'].networkConnected ? 'answers' : 'does not answer'}}."
  - title: The command works from ADMIN01, in both directions.
    script:
      - Exit-PSSession
      - logoff
      - { if: "vms['{{vm}}'].owner == '{{host}}'", run: "Move-VM {{vm}} {{other}} -ComputerName {{host}}{{moveOptions}}" }
      - settle
      - { expect: "vms['{{vm}}'].owner == '{{other}}'", fail: "In a test, {{vm}} did not move to {{other}}." }
      - Move-VM {{vm}} {{host}} -ComputerName {{other}}{{moveOptions}}
      - settle
      - { expect: "vms['{{vm}}'].owner == '{{host}}'", fail: "In a test, {{vm}} did not move back to {{host}}." }
      - Move-VM {{vm}} {{other}} -ComputerName {{host}}{{moveOptions}}
      - settle
    condition: "vms['{{vm}}'].owner == '{{other}}' && vms['{{vm}}'].online"
    fail: "After a test move to {{other}}, {{vm}} is {{vms['{{vm}}'].state}} on {{vms['{{vm}}'].owner}}."
guards:
  - id: no-downtime
    rule: Do not interrupt any VM.
    never: outage
    effect: -15
