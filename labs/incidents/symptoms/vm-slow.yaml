title: "{{vm}} is slow"
object: csvVm
tickets:
  - from: Application support
    text: >-
      Jobs on {{vm}} take much longer than last week. In the guest, processor and memory use are normal, but disk latency is high. The storage
      team sees no unusual load on the iSCSI SAN. The VM runs in the cluster {{cluster}}.
  - from: Service desk
    text: >-
      Users report that {{vm}} in the cluster {{cluster}} is slow whenever they open or save data. Nothing was changed in the guest. The network
      team also asks why there is so much traffic between the nodes, since the VMs are stored on the iSCSI SAN.
  - from: Monitoring
    text: >-
      The disk response time in {{vm}} is above its threshold and is not recovering. Its workload is the same as always, and the iSCSI SAN
      of {{cluster}} raises no alert. Please check whether other VMs could be affected, too.
permitted: You may live migrate VMs and their storage.
acceptance:
  - title: "{{vm}} is running, with normal disk performance."
    script:
      - { expect: "'{{vm}}' in vms && vms['{{vm}}'].online", fail: "{{vm}} is not running." }
    condition: "vms['{{vm}}'].config.diskVolumes.all(d, !(d in csvs) || csvs[d].access[vms['{{vm}}'].owner] == 'Direct')"
    fail: The disks of {{vm}} are still slow.
  - title: Every CSV performs normally on every node, also after a restart.
    condition: "hosts.all(h, hosts[h].health.persistentIscsi) && csvs.all(d, !csvs[d].csv || csvs[d].access.all(n, csvs[d].access[n] == 'Direct'))"
    fail: A VM would be slow on at least one node and volume, now or after that node restarts.
guards:
  - id: no-downtime
    rule: Do not interrupt any VM.
    never: outage
    effect: -15
