# Three Storage Spaces Direct nodes with Windows Server 2025 and a cloud witness.
tags: [s2d]
values: { cluster: PLANT, pool: S2D on PLANT, resiliency: three-way mirror, copies: 3, scratchVolume: Transfer }
objects:
  storageNode:
    - { vm: HISTORIAN, host: PLANT-N2, other: PLANT-N1, newVolume: Line3 }
    - { vm: LABELS, host: PLANT-N3, other: PLANT-N2, newVolume: Quality }
    - { vm: MES, host: PLANT-N1, other: PLANT-N3, newVolume: Telemetry }
activity:
  - script: [Checkpoint-VM MES -ComputerName PLANT-N1, +12m, Remove-VMSnapshot -VMName MES -ComputerName PLANT-N1]
  - script: [Stop-VM LABELS -ComputerName PLANT-N3, +3m, Start-VM LABELS -ComputerName PLANT-N3]
  - afterCause: false
    script: [Move-ClusterVirtualMachineRole PLANT-DC -Node PLANT-N2, +10m, Move-ClusterVirtualMachineRole PLANT-DC -Node PLANT-N3]
  - script: [Checkpoint-VM HISTORIAN -ComputerName PLANT-N2, +12m, Remove-VMSnapshot -VMName HISTORIAN -ComputerName PLANT-N2]
blueprint:
  backgroundEvents: yes
  windows: 2025
  networks:
    - { name: Management, subnet: 10.22.0.0/24, role: cluster, speed: 10Gbit/s }
    - { name: Storage, subnet: 10.22.1.0/24, role: both, speed: 25Gbit/s, rdma: yes }
  defaults:
    host: { memory: 128GB, switches: [Factory], drives: [{ count: 4, size: 1TB }] }
    vm: { switch: Factory }
  cluster:
    name: PLANT
    settings: { AutoBalancerMode: 0 }
    witness: { kind: cloud, name: plantwitness }
    nodes: [PLANT-N1, PLANT-N2, PLANT-N3]
    storageSpacesDirect:
      volumes:
        - { name: Line1, size: 400GB }
        - { name: Line2, size: 400GB }
        - { name: Transfer, size: 100GB }
  vms:
    - { name: MES, on: PLANT-N1, memory: 8GB, disk: 80GB, volume: Line1 }
    - { name: HISTORIAN, on: PLANT-N2, memory: 16GB, disk: 120GB, volume: Line2 }
    - { name: LABELS, on: PLANT-N3, memory: 8GB, disk: 100GB, volume: Line2 }
    - { name: PLANT-DC, on: PLANT-N3, memory: 4GB, disk: 40GB, volume: Line1 }
    - { name: MES-OLD, on: PLANT-N1, memory: 4GB, disk: 40GB, volume: Line1, state: Off }
