title: The storage of {{cluster}} is not healthy
object: storageNode
tickets:
  - from: Patch Management
    text: >-
      We want to install updates on {{cluster}}, but our checklist requires healthy Storage Spaces Direct, and it reports a warning. Waiting
      has not helped. Please clear the cause; we will drain the nodes ourselves.
  - from: Monitoring
    text: >-
      Storage Spaces Direct on {{cluster}} has been reporting a health warning for hours. All VMs are running. Please restore the storage to
      full health before the next maintenance window.
permitted: Spare parts are on site. If a part is faulty, have it replaced; taking it out of use is not enough.
acceptance:
  - title: All drives and volumes of {{cluster}} are healthy.
    condition: >-
      hosts.all(h, size(hosts[h].health.faultyDrives) == 0) && size(pool.retired) == 0
      && virtualDisks.all(d, virtualDisks[d].status == 'OK')
    requires: { fact: storage-maintenance }
    fail: A drive or volume of {{cluster}} is still not healthy.
  - title: All VMs that were running are still running.
    condition: "at('start').vms.all(v, !at('start').vms[v].online || (v in vms && vms[v].online))"
    fail: "Not running: {{at('start').vms.filter(v, at('start').vms[v].online && !(v in vms && vms[v].online))}}."
guards:
  - id: no-downtime
    rule: Do not interrupt any VM.
    never: { event: GuestInterrupted, where: "byLearner" }
    fail: "{{seen.vm}} went offline at {{seen.at}}."
    effect: -20
