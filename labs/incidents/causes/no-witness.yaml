title: Two nodes without a witness
topic: failover-clustering
symptom: cluster-outage
setup:
  # Dynamic quorum would choose by chance which of two nodes keeps its vote, and the ticket needs it on {{host}}.
  # Setting NodeWeight and resetting it would undo node-without-vote in a hard incident.
  - (Get-Cluster).LowerQuorumPriorityNodeID = [int](Get-ClusterNode {{other}}).Id
  - Set-ClusterQuorum -NoWitness
evidence:
  - query: Get-WinEvent -ComputerName {{other}} -FilterHashtable @{LogName='System'; Level=1}
    shows: quorum was lost
    text: Event 1177 shows that {{other}} lost quorum.
  - query: Get-ClusterQuorum -Cluster {{cluster}}
    lacks: File Share Witness
    text: QuorumResource is empty, so the cluster has no witness. Two nodes need one as a third vote.
    look: A cluster runs only while it has a majority of the votes. Look at its quorum configuration.
repairHint: Configure a quorum witness outside the cluster.
repair:
  - Set-ClusterQuorum -FileShareWitness {{spareWitness}} -Cluster {{cluster}}
alternatives:
  - name: Use a cloud witness
    script: [Set-ClusterQuorum -CloudWitness -AccountName contosoquorum -AccessKey a2V5]
  - name: Use the former share
    script:
      - Set-ClusterQuorum -NodeAndFileShareMajority \\{{witnessServer}}\{{witnessShare}}
workarounds:
  - name: Give the only vote to the other node
    script: ["(Get-ClusterNode {{host}}).NodeWeight = 0"]
explanation: The witness had been removed, so dynamic quorum left a single vote, on {{host}}. When that node failed, {{other}} lost quorum (event 1177) and stopped its VMs.
prevention: Always configure a witness, and run Test-Cluster after each change to the quorum.
lab: two-nodes-one-missing-vote
