title: The cluster's computer account is disabled
topic: failover-clustering
symptom: witness-failed
age: [20m, 3h]
setup:
  - Get-ADComputer {{cluster}} | Disable-ADAccount
evidence:
  - query: Get-ADComputer {{cluster}}
    shows: "Enabled : False"
    text: The computer account of the cluster, the cluster name object, is disabled in Active Directory.
    look: The cluster signs in to the witness share with its own computer account. Look at that account in Active Directory.
repair:
  - Get-ADComputer {{cluster}} | Enable-ADAccount
  - Start-ClusterResource 'Cluster Name' -Cluster {{cluster}}
alternatives:
  - name: Enable it with Set-ADComputer
    script: ["Set-ADComputer {{cluster}} -Enabled $true", Start-ClusterGroup 'Cluster Group']
workarounds:
  - name: Use a cloud witness
    finish: false
    script: [Set-ClusterQuorum -CloudWitness -AccountName contosoquorum -AccessKey a2V5]
explanation: The cluster name object {{cluster}} had been disabled in Active Directory. Without it, the cluster could neither keep its name online nor authenticate to the witness share.
prevention: Exclude cluster name objects from scripts that disable inactive computer accounts.
