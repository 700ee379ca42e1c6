title: "{{host}} has not rejoined {{cluster}}"
object: clusteredVm
requires: [dedicated-migration-network]
tickets:
  - from: Operations
    text: "{{host}} was drained for maintenance. The work is finished and the server answers a ping, but the cluster still shows it as down. Please put it back into service."
  - from: Monitoring
    text: The maintenance window of {{host}} has ended, but the node is still down in {{cluster}}. The server is powered on, and its VMs are running elsewhere.
permitted: You may restart {{host}}. A technician is on site.
prepare: ["Suspend-ClusterNode {{host}} -Drain", settle]
finish: [settle, "Resume-ClusterNode {{host}}"]
acceptance:
  - title: "{{host}} is up and not paused."
    condition: "nodes['{{host}}'].state == 'Up' && !nodes['{{host}}'].paused"
    fail: "{{host}} is {{nodes['{{host}}'].state}}."
  - title: "{{vm}} can live migrate to {{host}}."
    script:
      - { if: "vms['{{vm}}'].owner != '{{host}}'", run: "Move-ClusterVirtualMachineRole {{vm}} -Node {{host}} -MigrationType Live" }
      - settle
    condition: "vms['{{vm}}'].owner == '{{host}}' && vms['{{vm}}'].online"
    fail: "After a test migration, {{vm}} is {{vms['{{vm}}'].state}} on {{vms['{{vm}}'].owner}}."
guards:
  - id: no-downtime
    rule: Do not interrupt any VM.
    never: { event: GuestInterrupted, where: byLearner }
    fail: "{{seen.vm}} went offline at {{seen.at}}."
    effect: -20
