title: The VM is not a clustered role
topic: failover-clustering
symptom: no-failover
conflicts: [possible-owners, no-auto-start, enforced-anti-affinity, vm-on-local-disk]
setup:
  - Remove-ClusterGroup {{vm}} -RemoveResources -Force
evidence:
  - query: Get-VM {{vm}} -ComputerName {{host}} | Format-List IsClustered
    shows: "False"
    text: Hyper-V runs {{vm}}, but it is not a clustered role, so the cluster does not restart it.
    look: The cluster restarted other VMs, but not this one. Compare how {{vm}} and the other VMs are managed.
  - query: Get-ClusterGroup -Cluster {{cluster}}
    lacks: "{{vm}}"
    text: The cluster has no role for it.
repairHint: Configure the VM as a clustered role.
repair:
  - Add-ClusterVirtualMachineRole -VMName {{vm}} -Cluster {{cluster}}
alternatives:
  - name: Add every VM that is not clustered
    script:
      - Get-VM -ComputerName {{nodes}} | Where-Object { -not $_.IsClustered } | Add-ClusterVirtualMachineRole
workarounds:
  - name: Start the VM with its host
    script: ["Set-VM {{vm}} -ComputerName {{host}} -AutomaticStartAction Start"]
explanation: The clustered role of {{vm}} had been removed. The VM kept running from its CSV, but the cluster no longer managed it.
prevention: Regularly list the VMs on cluster nodes whose IsClustered property is False.
lab: build-it-and-prove-it
