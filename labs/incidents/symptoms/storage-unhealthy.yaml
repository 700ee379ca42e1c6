title: The storage of {{cluster}} is not healthy
object: storageNode
tickets:
  - from: Patch management
    text: >-
      We want to install updates on {{cluster}}, but our checklist requires healthy Storage Spaces Direct, and it reports a warning. Waiting
      has not helped. Please clear the cause; we will drain the nodes ourselves.
  - from: Monitoring
    text: >-
      Storage Spaces Direct on {{cluster}} has been reporting a health warning for hours. All VMs are running. Please restore the storage to
      full health before the next maintenance window.
  - from: Operations
    text: >-
      The previous shift handed over an open storage warning for {{cluster}}, without any notes. No VM is down, but we do not know whether
      the cluster could take a failure now. Please make the storage healthy again.
permitted: >-
  You may change storage settings and send the technician. Taking capacity out of use is not a repair.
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
    never: outage
    effect: -15
