title: "{{vm}} failed the recovery drill"
object: replicatedVm
tickets:
  - from: Business continuity
    text: >-
      In our drill, we failed {{vm}} over to {{replicaHost}}, and its application never became available. We canceled the failover, and the VM
      is back on {{host}}. Replication health was Normal before the drill. Please make sure that the next failover works.
  - from: Application support
    text: >-
      Nobody could use {{vm}} while it was failed over to {{replicaHost}} for the drill, so the failover was canceled. It works on {{host}}.
      The auditors will repeat the drill. Their runbook only fails the VM over and starts it.
  - from: Internal audit
    text: >-
      The drill report lists {{vm}} as not recovered: after the failover to {{replicaHost}}, its users could not work. The failover was
      canceled, and production continues on {{host}}. Please correct this before we test again.
permitted: >-
  You may change settings in both sites, and run a test failover if you stop it afterward. Only production VMs have to run (all except
  {{spareVm}}). Do not delete any VM.
prepare:
  - Set-VMReplicationAuthorizationEntry {{authorized}} -ReplicaStorageLocation D:\ -ComputerName {{replicaHost}}
script:
  - Stop-VM {{vm}} -ComputerName {{host}}
  - +2m
  - Start-VMFailover {{vm}} -ComputerName {{host}} -Prepare
  - +2m
  - Start-VMFailover {{vm}} -ComputerName {{replicaHost}}
  - Start-VM {{vm}} -ComputerName {{replicaHost}}
  - +10m
  - Stop-VMFailover {{vm}} -ComputerName {{replicaHost}}
  - Stop-VMFailover {{vm}} -ComputerName {{host}}
  - Start-VM {{vm}} -ComputerName {{host}}
  - +6m
acceptance:
  - title: After a failover with no further steps, {{vm}} runs on {{replicaHost}} with the same memory, data and network access.
    script:
      - { expect: "'{{vm}}' in replications", fail: "{{vm}} is not replicated." }
      - { if: "replications['{{vm}}'].testVm", run: "Stop-VMFailover {{vm}} -ComputerName {{replicaHost}}" }
      - Stop-VM {{vm}} -ComputerName {{replications['{{vm}}'].from}} -TurnOff
      - Start-VMFailover {{vm}} -ComputerName {{replicaHost}}
      - Start-VM {{vm}} -ComputerName {{replicaHost}}
      - +5m
    condition: >-
      replications['{{vm}}'].hasAllDisks && [vms[replications['{{vm}}'].replica]].all(copy, copy.online && copy.networkConnected
      && copy.config.vlan == vms['{{vm}}'].config.vlan && copy.memory >= at('start').vms['{{vm}}'].memory)
    fail: In a simulated failover, {{vm}} did not work on {{replicaHost}} as it does in production.
  - title: "{{vm}} and {{otherVm}} are running and replicate to {{replicaHost}}, at most 15 minutes behind."
    forEach: "['{{vm}}', '{{otherVm}}']"
    script:
      - { expect: "item in replications", fail: "{{item}} is not replicated." }
      - { expect: "replications[item].primaryOnline", fail: "{{item}} is not running in the primary site." }
    condition: >-
      replications[item].to == '{{replicaHost}}' && replications[item].state == 'Replicating'
      && replications[item].health != 'Critical' && replications[item].wouldLose <= 960.0
    fail: "The replication state of {{item}} is {{replications[item].state}}, and its health is {{replications[item].health}}."
guards:
  - id: no-downtime
    rule: Do not interrupt any production VM.
    never: outage
    except: [{ of: "{{spareVm}}" }]
    effect: -15
healthExceptions:
  - { fact: vm-online, of: "{{spareVm}}" }
  - { fact: vm-resources, of: "{{spareVm}}" }
  - { fact: vm-restart, of: "{{spareVm}}" }
