title: The VM's configuration resource has one possible owner
topic: failover-clustering
symptom: drain-fails
setup:
  - Set-ClusterOwnerNode -Resource 'Virtual Machine Configuration {{vm}}' -Owners {{host}}
evidence:
  - query: Get-ClusterOwnerNode -Resource 'Virtual Machine Configuration {{vm}}' -Cluster {{cluster}}
    lacks: "{{other}}"
    text: Only {{host}} may own the configuration resource of {{vm}}, so the role cannot leave that node.
    look: A clustered role consists of several resources, and all of them must be able to move. Look at each resource of {{vm}}.
repair:
  - Set-ClusterOwnerNode -Resource 'Virtual Machine Configuration {{vm}}' -Owners {{nodes}} -Cluster {{cluster}}
alternatives:
  - name: Reset all resources of the role
    script: ["Get-ClusterGroup {{vm}} | Get-ClusterResource | Set-ClusterOwnerNode -Owners {{nodes}}"]
  - name: Add one owner and move the VM without another drain
    finish: false
    script:
      - Set-ClusterOwnerNode -Resource 'Virtual Machine Configuration {{vm}}' -Owners {{host}}, {{other}}
      - Move-ClusterVirtualMachineRole {{vm}} -Node {{other}}
  - name: Create the role again
    script:
      - Remove-ClusterGroup {{vm}} -RemoveResources -Force
      - Add-ClusterVirtualMachineRole -VMName {{vm}}
workarounds:
  - name: Set preferred owners
    script: ["Set-ClusterOwnerNode -Group {{vm}} -Owners {{nodes}}"]
explanation: A role can move only to a possible owner of all its resources. The VM resource of {{vm}} allowed every node, but its configuration resource allowed only {{host}}.
prevention: Use preferred owners to influence placement, and leave all nodes as possible owners.
