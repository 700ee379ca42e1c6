title: A node has no quorum vote
topic: failover-clustering
symptom: cluster-outage
setup:
  - (Get-ClusterNode {{other}}).NodeWeight = 0
evidence:
  - query: Get-WinEvent -ComputerName {{other}} -FilterHashtable @{LogName='System'; Level=1}
    shows: quorum was lost
    text: Event 1177 shows that {{other}} lost quorum.
  - query: Get-ClusterNode -Cluster {{cluster}} | Format-Table Name, NodeWeight, DynamicWeight
    shows: "{{other}} 0"
    text: The NodeWeight of {{other}} is 0, so it has no vote. Each node should have 1.
    look: A cluster runs only while it has a majority of the votes. Look at how the votes are distributed.
repairHint: Assign the node its vote again.
repair:
  - (Get-ClusterNode {{other}} -Cluster {{cluster}}).NodeWeight = 1
workarounds:
  - name: Use another witness
    script: ["Set-ClusterQuorum -FileShareWitness {{spareWitness}}"]
explanation: The vote of {{other}} had been removed. Without {{host}}, it could not form a majority even with a witness, so it lost quorum (event 1177) and stopped its VMs.
prevention: Leave NodeWeight at 1, and let dynamic quorum adjust the votes.
lab: two-nodes-one-missing-vote
