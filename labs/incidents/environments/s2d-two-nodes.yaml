# A two-node Storage Spaces Direct cluster.
tags: [s2d]
values: { cluster: STORE, pool: S2D on STORE, resiliency: two-way mirror, copies: 2, scratchVolume: Temp }
objects:
  storageNode:
    - { vm: INVENTORY, host: STORE-B, other: STORE-A, newVolume: Volume03 }
    - { vm: POS, host: STORE-A, other: STORE-B, newVolume: Video }
activity:
  - script: [Checkpoint-VM POS -ComputerName STORE-A, +12m, Remove-VMSnapshot -VMName POS -ComputerName STORE-A]
  - script: [Stop-VM CCTV -ComputerName STORE-A, +3m, Start-VM CCTV -ComputerName STORE-A]
  - afterCause: false
    script: [Move-ClusterVirtualMachineRole RODC -Node STORE-B, +10m, Move-ClusterVirtualMachineRole RODC -Node STORE-A]
  - script: [Checkpoint-VM INVENTORY -ComputerName STORE-B, +12m, Remove-VMSnapshot -VMName INVENTORY -ComputerName STORE-B]
blueprint:
  backgroundEvents: yes
  windows: 2025
  networks:
    - { name: Management, subnet: 10.21.0.0/24, role: cluster, speed: 10Gbit/s }
    - { name: Storage, subnet: 10.21.1.0/24, role: both, speed: 25Gbit/s, rdma: yes }
  defaults:
    host: { memory: 128GB, switches: [ConvergedSwitch], drives: [{ count: 4, size: 1TB }] }
    vm: { switch: ConvergedSwitch }
  witnessShares: ['\\BACKOFFICE\Witness']
  cluster:
    name: STORE
    settings: { AutoBalancerMode: 0 }
    witness: { kind: fileShare, name: '\\BACKOFFICE\Witness' }
    nodes: [STORE-A, STORE-B]
    storageSpacesDirect:
      volumes:
        - { name: Volume01, size: 400GB }
        - { name: Volume02, size: 400GB }
        - { name: Temp, size: 100GB }
  vms:
    - { name: POS, on: STORE-A, memory: 8GB, disk: 80GB, volume: Volume01 }
    - { name: INVENTORY, on: STORE-B, memory: 16GB, disk: 120GB, volume: Volume02 }
    - { name: CCTV, on: STORE-A, memory: 8GB, disk: 100GB, volume: Volume02 }
    - { name: RODC, on: STORE-A, memory: 4GB, disk: 40GB, volume: Volume01 }
    - { name: POS-OLD, on: STORE-A, memory: 4GB, disk: 40GB, volume: Volume01, state: Off }
