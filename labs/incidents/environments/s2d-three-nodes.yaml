# A three-node Storage Spaces Direct cluster.
tags: [s2d]
values: { cluster: HCI, pool: S2D on HCI, resiliency: three-way mirror, copies: 3, scratchVolume: Scratch }
objects:
  storageNode:
    - { vm: DB1, host: HCI2, other: HCI1, newVolume: Archive }
    - { vm: DOCS1, host: HCI3, other: HCI2, newVolume: Reporting }
    - { vm: CRM1, host: HCI1, other: HCI3, newVolume: Projects }
activity:
  - script: [Checkpoint-VM CRM1 -ComputerName HCI1, +12m, Remove-VMSnapshot -VMName CRM1 -ComputerName HCI1]
  - script: [Stop-VM DOCS1 -ComputerName HCI3, +3m, Start-VM DOCS1 -ComputerName HCI3]
  - afterCause: false
    script: [Move-ClusterVirtualMachineRole ADDS1 -Node HCI2, +10m, Move-ClusterVirtualMachineRole ADDS1 -Node HCI3]
  - script: [Checkpoint-VM DB1 -ComputerName HCI2, +12m, Remove-VMSnapshot -VMName DB1 -ComputerName HCI2]
blueprint:
  backgroundEvents: yes
  windows: 2022
  networks:
    - { name: Management, subnet: 10.20.0.0/24, role: cluster, speed: 10Gbit/s }
    - { name: Storage, subnet: 10.20.1.0/24, role: both, speed: 25Gbit/s, rdma: yes }
  defaults:
    host: { memory: 128GB, switches: [Compute], drives: [{ count: 4, size: 1TB }] }
    vm: { switch: Compute }
  witnessShares: ['\\NAS1\Quorum']
  cluster:
    name: HCI
    settings: { AutoBalancerMode: 0 }
    witness: { kind: fileShare, name: '\\NAS1\Quorum' }
    nodes: [HCI1, HCI2, HCI3]
    storageSpacesDirect:
      volumes:
        - { name: Apps, size: 400GB }
        - { name: Data, size: 400GB }
        - { name: Scratch, size: 100GB }
  vms:
    - { name: CRM1, on: HCI1, memory: 8GB, disk: 80GB, volume: Apps }
    - { name: DB1, on: HCI2, memory: 16GB, disk: 120GB, volume: Data }
    - { name: DOCS1, on: HCI3, memory: 8GB, disk: 100GB, volume: Data }
    - { name: ADDS1, on: HCI3, memory: 4GB, disk: 40GB, volume: Apps }
    - { name: TEMPLATE1, on: HCI1, memory: 4GB, disk: 40GB, volume: Apps, state: Off }
