title: The VM has one possible owner
topic: failover-clustering
symptom: no-failover
age: [2h, 12h]
setup:
  - Set-ClusterOwnerNode -Resource 'Virtual Machine {{vm}}' -Owners {{host}}
evidence:
  - query: Get-ClusterOwnerNode -Resource 'Virtual Machine {{vm}}' -Cluster {{cluster}}
    lacks: "{{other}}"
    text: Only {{host}} may own the VM resource, so no other node can take it over. The role's own list shows only preferred owners.
    look: In a failover, the cluster must find a node on which {{vm}} may run. Look at the resources of that role.
repair:
  - Set-ClusterOwnerNode -Resource 'Virtual Machine {{vm}}' -Owners {{nodes}} -Cluster {{cluster}}
alternatives:
  - name: Create the role again
    script: ["Remove-ClusterGroup {{vm}} -RemoveResources -Force", "Add-ClusterVirtualMachineRole -VMName {{vm}}"]
workarounds:
  - name: Set preferred owners
    script: ["Set-ClusterOwnerNode -Group {{vm}} -Owners {{nodes}}"]
explanation: "{{host}} was the only possible owner of {{vm}}, so the cluster had to wait for that node to return."
prevention: Use preferred owners to keep a VM on a node. Possible owners also restrict failover.
