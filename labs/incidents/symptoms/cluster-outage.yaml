title: All VMs stopped when {{host}} failed
object: clusteredVm
requires: [share-witness, last-vote]
tickets:
  - from: Service desk
    text: "{{host}} lost power for 20 minutes, and every VM went down, even those on {{other}}. The power is back and so are the VMs. We have a cluster so that this does not happen."
  - from: Operations
    text: An electrician unplugged {{host}} by mistake. {{other}} stayed on, but ran no VMs until {{host}} was back. Please make sure that one node can carry on alone.
  - from: Problem management
    text: >-
      We are reviewing the outage of {{cluster}}. Only {{host}} lost power, yet no VM was available for 20 minutes. Everything is running
      again. Please correct whatever turned one failure into a full outage.
permitted: >-
  You may change the cluster and its nodes. Available if you need them: the adapter {{spareAdapter}} in each node, the share
  {{spareWitness}} and an Azure subscription.
script: ["Invoke-Fault -PowerLoss {{host}}", +20m, "Repair-Fault -PowerLoss {{host}}", +15m]
acceptance:
  - title: Whichever node fails, all VMs are online within 15 minutes.
    forEach: "nodes.filter(n, true)"
    script: ["Invoke-Fault -PowerLoss {{item}}", +15m]
    condition: "cluster.up && at('start').vms.all(v, v in vms && vms[v].online)"
    fail: "In a test, {{size(vms.filter(v, vms[v].online))}} of {{size(at('start').vms)}} VMs were online 15 minutes after {{item}} failed."
guards:
  - id: no-downtime
    rule: Do not interrupt any VM.
    never: outage
    effect: -15
