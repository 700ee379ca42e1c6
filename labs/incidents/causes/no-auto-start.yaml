title: The role's priority is No Auto Start
topic: failover-clustering
symptom: no-failover
age: [2h, 12h]
setup:
  - (Get-ClusterGroup {{vm}}).Priority = 0
evidence:
  - query: Get-ClusterGroup {{vm}} -Cluster {{cluster}} | Format-List Priority
    shows: "Priority : 0"
    text: 'Priority 0 means No Auto Start: the cluster moves the role, but does not start it. The default is 2000, Medium.'
    look: The settings of a clustered role decide what happens to it in a failover. Look at the role {{vm}}.
repairHint: Give the role a priority at which the cluster starts it.
repair:
  - (Get-ClusterGroup {{vm}} -Cluster {{cluster}}).Priority = 2000
alternatives:
  - name: Set a high priority
    script: ["Get-ClusterGroup {{vm}} | ForEach-Object { $_.Priority = 3000 }"]
  - name: Set a low priority
    script:
      - (Get-ClusterGroup {{vm}}).Priority = 1000
workarounds:
  - name: Allow more failovers
    script: ["(Get-ClusterGroup {{vm}}).FailoverThreshold = 10"]
explanation: The priority of {{vm}} was No Auto Start. The cluster moves such a role off a failed node, but does not start it.
prevention: Use No Auto Start only for VMs that can stay off, and review priorities after maintenance.
lab: build-it-and-prove-it
