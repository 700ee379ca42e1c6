title: The witness server is down
topic: failover-clustering
symptom: witness-failed
conflicts: [witness-share-permission]
age: [20m, 3h]
setup:
  - Invoke-Fault -Witness {{cluster}}
evidence:
  - query: Test-NetConnection {{witnessServer}} -Port 445
    shows: "TcpTestSucceeded : False"
    text: '{{witnessServer}} does not answer on port 445, which file shares use. The cluster needs that server repaired, or another witness.'
    look: The witness is a share on {{witnessServer}}. Look at the connection to that server.
repairHint: Configure another witness, or have a technician repair this one.
repair:
  - Repair-Fault -Witness {{cluster}}
alternatives:
  - name: Use the spare share
    script: ["Set-ClusterQuorum -FileShareWitness {{spareWitness}}"]
  - name: Use a cloud witness
    finish: false
    script: [Set-ClusterQuorum -CloudWitness -AccountName contosoquorum -AccessKey a2V5]
workarounds:
  - { name: Remove the witness, finish: false, script: [Set-ClusterQuorum -NoWitness] }
explanation: The file server {{witnessServer}} had failed. The nodes still had a majority, so no VM was affected. Repairing the server or choosing another witness restores the protection.
prevention: Monitor the witness server like a cluster node, or use a cloud witness.
lab: two-nodes-one-missing-vote
