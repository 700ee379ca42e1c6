title: Enforced anti-affinity leaves no node
topic: failover-clustering
symptom: no-failover
age: [2h, 12h]
setup:
  - Get-ClusterGroup {{largeVms}} | ForEach-Object { $_.AntiAffinityClassNames = 'Tier1' }
  - (Get-Cluster).ClusterEnforcedAntiAffinity = 1
evidence:
  - query: Get-ClusterGroup -Cluster {{cluster}} | Format-Table Name, OwnerNode, AntiAffinityClassNames
    shows: Tier1
    text: The class Tier1 has as many VMs as the cluster has nodes.
  - query: Get-Cluster -Name {{cluster}} | Format-List ClusterEnforcedAntiAffinity
    shows: "ClusterEnforcedAntiAffinity : 1"
    text: The cluster enforces anti-affinity. VMs of the same class never share a node, even if {{vm}} must then stay offline.
    look: In a failover, the cluster must find a node on which {{vm}} may run. Look at the cluster's rules for placing VMs.
repair:
  - (Get-Cluster -Name {{cluster}}).ClusterEnforcedAntiAffinity = 0
alternatives:
  - name: Take the VM out of the class
    script: ["(Get-ClusterGroup {{vm}}).AntiAffinityClassNames = ''"]
workarounds:
  - name: Raise the priority
    script: ["(Get-ClusterGroup {{vm}}).Priority = 3000"]
explanation: Each node ran a VM of the anti-affinity class Tier1, and the cluster enforced the separation. When {{host}} failed, no node was allowed to start {{vm}}.
prevention: Enforce anti-affinity only if the cluster has more nodes than the class has VMs.
