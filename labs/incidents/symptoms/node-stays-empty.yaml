title: "{{host}} takes no VMs after maintenance"
object: clusteredVm
requires: [dedicated-migration-network]
tickets:
  - from: Operations
    text: "{{host}} was drained for maintenance. The work is finished and the server answers a ping, but we cannot move {{vm}} back. Please put the node back into service."
  - from: Monitoring
    text: The maintenance window of {{host}} has ended, but the node still runs no VMs. An attempt to move {{vm}} there failed.
  - from: Change management
    text: >-
      We cannot close the change for {{host}}. Its last step is to live migrate {{vm}} back to the node, and that step fails. Please return
      the node to the condition that it was in before the work.
permitted: >-
  You may restart {{host}} while it is empty.
prepare: ["Suspend-ClusterNode {{host}} -Drain", settle, "Resume-ClusterNode {{host}}"]
script: ["Move-ClusterVirtualMachineRole {{vm}} -Node {{host}} -MigrationType Live"]
acceptance:
  - title: "{{host}} is up, with the same redundancy as before the maintenance."
    condition: "nodes['{{host}}'].state == 'Up' && !nodes['{{host}}'].paused"
    requires: { fact: host-network, of: "{{host}}" }
    fail: "{{host}} is {{nodes['{{host}}'].state}}{{nodes['{{host}}'].state == 'Up' ? ', but has less redundancy than before' : ''}}."
  - title: "{{vm}} can live migrate to {{host}}."
    script:
      - { if: "vms['{{vm}}'].owner != '{{host}}'", run: "Move-ClusterVirtualMachineRole {{vm}} -Node {{host}} -MigrationType Live" }
      - settle
    condition: "vms['{{vm}}'].owner == '{{host}}' && vms['{{vm}}'].online"
    fail: "After a test migration, {{vm}} is {{vms['{{vm}}'].state}} on {{vms['{{vm}}'].owner}}."
guards:
  - id: no-downtime
    rule: Do not interrupt any VM.
    never: outage
    effect: -15
