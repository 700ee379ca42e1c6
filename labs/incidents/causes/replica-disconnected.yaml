title: The replica is not connected to the network
topic: hyper-v-replica
symptom: recovery-drill-failed
variants:
  - { change: Disconnect-VMNetworkAdapter -VMName, found: not connected to a virtual switch }
  - { change: Connect-VMNetworkAdapter -SwitchName Isolated -VMName, found: connected to a private switch }
age: [1h, 3h]
setup:
  - '{{change}} {{vm}} -ComputerName {{replicaHost}}'
evidence:
  - query: Get-VMNetworkAdapter {{vm}} -ComputerName {{replicaHost}}
    lacks: '{{switch}}'
    text: The network adapter of the replica is not connected to the switch {{switch}}, so users cannot reach it after a failover.
    look: A replica has its own settings. Compare the virtual hardware of {{vm}} on {{replicaHost}} with that of the primary VM.
repairHint: Connect the replica's network adapter to the same virtual switch as the primary VM.
repair:
  - Connect-VMNetworkAdapter {{vm}} -ComputerName {{replicaHost}} -SwitchName {{switch}}
alternatives:
  - name: Connect all adapters
    script:
      - Get-VM -ComputerName {{replicaHost}} | Get-VMNetworkAdapter | Connect-VMNetworkAdapter -SwitchName {{switch}}
  - name: Verify with a test failover
    script:
      - Connect-VMNetworkAdapter {{vm}} -ComputerName {{replicaHost}} -SwitchName {{switch}}
      - Start-VMFailover {{vm}} -ComputerName {{replicaHost}} -AsTest
      - Start-VM '{{vm}} - Test' -ComputerName {{replicaHost}}
      - +3m
      - Stop-VM '{{vm}} - Test' -ComputerName {{replicaHost}}
      - Stop-VMFailover {{vm}} -ComputerName {{replicaHost}}
workarounds:
  - name: Connect only test failovers
    script:
      - Set-VMNetworkAdapter -VMName {{vm}} -ComputerName {{replicaHost}} -TestReplicaSwitchName {{switch}}
explanation: >-
  The replica of {{vm}} was {{found}}, so users could not reach it after a failover. A replica has its own network settings, and
  replication health does not cover them.
prevention: >-
  Connect each replica after you enable replication. For isolated tests, set -TestReplicaSwitchName instead of changing its switch.
lab: recover-at-a-second-site
