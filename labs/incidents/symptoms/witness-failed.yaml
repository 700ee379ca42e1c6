title: The witness of {{cluster}} has failed
object: clusteredVm
requires: [share-witness]
tickets:
  - from: Monitoring
    text: The witness of {{cluster}} is reported as failed, and the alert does not clear. All VMs are running. Nobody on the virtualization team has changed anything.
  - from: Patch management
    text: Our check before patching found a failed witness in {{cluster}}. We will not restart any node until the cluster is healthy.
  - from: Operations
    text: >-
      Failover Cluster Manager shows the witness of {{cluster}} as failed. Users have not noticed anything. Please restore the protection of
      the cluster before it is needed.
permitted: >-
  You may change the cluster, the domain and the file servers. Available if you need them: the adapter {{spareAdapter}} in each node, the
  share {{spareWitness}} and an Azure subscription.
finish: ["Start-ClusterResource 'File Share Witness' -Cluster {{cluster}}"]
acceptance:
  - title: "{{cluster}} has a witness that is online."
    condition: "cluster.witness.kind != 'None' && cluster.witness.online"
    fail: "{{cluster}} has {{cluster.witness.kind == 'None' ? 'no witness' : 'a witness that is not online'}}."
  - title: The other core cluster resources are healthy.
    requires: { fact: cluster-settings }
    fail: The core resources of {{cluster.name}} are not all healthy.
guards:
  - id: no-downtime
    rule: Do not interrupt any VM.
    never: outage
    effect: -15
