title: "{{host}} will not drain"
object: clusteredVm
requires: [test-vms]
tickets:
  - from: Operations
    text: A technician is coming to replace a fan in {{host}}. We tried to drain the node, but the drain failed. It worked last month.
  - from: Patch management
    text: "{{host}} is due for a firmware update, but it still has roles after our drain. Please empty it, and make sure that this does not happen again."
  - from: Change management
    text: >-
      The approved maintenance of {{host}} cannot begin, because pausing the node did not move all of its roles. Please complete the drain.
      The next one has to work without your help.
permitted: >-
  You may restart {{vm}}. The {{testPrefix}} VMs are not in production and do not have to run. Do not delete any VM.
script: ["Suspend-ClusterNode {{host}} -Drain", settle]
finish: ["Suspend-ClusterNode {{host}} -Drain -Wait -Cluster {{cluster}}"]
acceptance:
  - title: "{{host}} is paused and has no running VMs."
    condition: "nodes['{{host}}'].paused && !vms.exists(v, vms[v].owner == '{{host}}' && vms[v].running)"
    fail: "{{host}} is {{nodes['{{host}}'].state}}. VMs running on it: {{size(vms.filter(v, vms[v].owner == '{{host}}' && vms[v].running))}}."
  - title: All production VMs are online.
    forEach: "at('start').vms.filter(v, !v.startsWith('{{testPrefix}}'))"
    condition: "item in vms && vms[item].online && vms[item].networkConnected"
    fail: "{{item}} does not answer."
  - title: The next drain will work without downtime, even if {{vm}} was started on {{host}}.
    script:
      - Resume-ClusterNode {{host}}
      - Stop-VM {{vm}} -ComputerName {{vms['{{vm}}'].owner}} -TurnOff
      - settle
      - { if: "vms['{{vm}}'].owner != '{{host}}'", run: "Move-ClusterGroup {{vm}} -Node {{host}}" }
      - settle
      - Start-ClusterGroup {{vm}}
      - +10m
      - expect: "vms['{{vm}}'].owner == '{{host}}' && vms['{{vm}}'].online"
        fail: In a test, {{vm}} did not come online on {{host}}.
      - Suspend-ClusterNode {{host}} -Drain
      - settle
    condition: "nodes['{{host}}'].drain == 'Completed' && since('GuestInterrupted', '{{vm}}') > since('NodePaused', '{{host}}')"
    fail: "In a test, {{host}} could not be drained by live migration. {{vm}} ended up on {{vms['{{vm}}'].owner}}."
guards:
  - id: no-downtime
    rule: Do not interrupt any other production VM.
    never: outage
    except: [{ of: ["{{vm}}", "{{testPrefix}}*"] }]
    effect: -15
healthExceptions:
  # A drained node costs redundancy.
  - { fact: failover-capacity, of: "{{cluster}}" }
  - { fact: vm-failover, of: any, atMost: 9 }
  - { fact: vm-live-migration, of: any, atMost: 9 }
  - { fact: vm-online, of: [TEST01, TEST02, TEST03, DEV-APP, DEV-WEB] }
  - { fact: vm-resources, of: [TEST01, TEST02, TEST03, DEV-APP, DEV-WEB] }
  - { fact: vm-priority, of: [TEST01, TEST02, TEST03, DEV-APP, DEV-WEB] }
  - { fact: vm-restart, of: [TEST01, TEST02, TEST03, DEV-APP, DEV-WEB] }
