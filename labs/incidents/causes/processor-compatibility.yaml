title: Different processor generations
topic: live-migration
symptom: drain-fails
set: { "cluster.nodes.{{host}}.cpu": Sapphire Rapids }
setup:
  - Stop-VM {{vm}} -ComputerName {{host}}
  - settle
  - Set-VMProcessor {{vm}} -ComputerName {{host}} -CompatibilityForMigrationEnabled $false
  - Start-VM {{vm}} -ComputerName {{host}}
evidence:
  - query: (Compare-VM {{vm}} -ComputerName {{host}} -DestinationHost {{other}}).Incompatibilities | Format-List Message
    shows: processor
    text: '{{vm}} uses processor features that {{other}} lacks. Processor compatibility mode hides such features from a VM.'
    look: A running VM can move only to a host that offers everything that it uses. Have Hyper-V compare {{vm}} with the host {{other}}.
  - query: Get-VMProcessor {{vm}} -ComputerName {{host}} | Format-List CompatibilityForMigrationEnabled
    shows: "False"
    text: Processor compatibility mode is off.
repairHint: Restart the VM in processor compatibility mode, and drain the node again.
repair:
  - Stop-VM {{vm}} -ComputerName {{host}}
  - Set-VMProcessor {{vm}} -ComputerName {{host}} -CompatibilityForMigrationEnabled $true
  - Resume-ClusterNode {{host}} -Cluster {{cluster}}
  - Start-VM {{vm}} -ComputerName {{host}}
alternatives:
  - name: Move the VM while it is off, and enable compatibility there
    finish: false
    script:
      - Stop-VM {{vm}} -ComputerName {{host}}
      - Move-ClusterGroup {{vm}} -Node {{other}}
      - Set-VMProcessor {{vm}} -ComputerName {{other}} -CompatibilityForMigrationEnabled $true
      - Start-ClusterGroup {{vm}}
      - Suspend-ClusterNode {{host}} -Drain -Wait
  - name: Start the role while the node is paused
    finish: false
    script:
      - Stop-VM {{vm}} -ComputerName {{host}}
      - Set-VMProcessor {{vm}} -ComputerName {{host}} -CompatibilityForMigrationEnabled $true
      - Start-ClusterGroup {{vm}}
workarounds:
  - name: Only move the VM while it is off
    script: ["Stop-VM {{vm}} -ComputerName {{host}}", "Move-ClusterGroup {{vm}} -Node {{other}}", "Start-ClusterGroup {{vm}}"]
explanation: "{{host}} has the newest processor in the cluster. {{vm}} was started there with processor compatibility mode off, so it used features that no other node has."
prevention: In a cluster with mixed processors, keep processor compatibility mode on for every VM.
lab: migrate-between-processor-generations
