# Mixed processors, an ISO file on a CSV and the test VMs are in every draw, and are harmless by themselves.
tags: [cluster, san, share-witness, test-vms, dedicated-migration-network]
values:
  cluster: CLU1
  nodes: HV01, HV02, HV03
  largeVms: SQL01, ERP01, FILE01
  testPrefix: TEST
  switch: Production
  spareAdapter: NIC3
  managementNetwork: Management
  migrationNetwork: Migration
  witnessServer: FS1
  witnessShare: Witness
  spareWitness: '\\FS2\Witness'
objects:
  clusteredVm:
    - { vm: SQL01, host: HV01, other: HV02, others: "HV02, HV03", volume: CSV1, otherVolume: CSV2 }
    - { vm: ERP01, host: HV02, other: HV03, others: "HV01, HV03", volume: CSV1, otherVolume: CSV2 }
    - { vm: FILE01, host: HV03, other: HV01, others: "HV01, HV02", volume: CSV2, otherVolume: CSV1 }
  csvVm:
    - { vm: ERP01, host: HV02, other: HV01, volume: CSV1, otherVolume: CSV2, tags: [iscsi] }
activity:
  - { afterCause: false, script: [Restart-VM WEB01 -ComputerName HV03 -Force] }
  - { afterCause: false, script: [Stop-VM TEST02 -ComputerName HV02, +25m, Start-VM TEST02 -ComputerName HV02] }
  - afterCause: false
    script: [Move-ClusterVirtualMachineRole DC01 -Node HV03, +15m, Move-ClusterVirtualMachineRole DC01 -Node HV01]
  - { afterCause: false, script: [Test-ClusterResourceFailure 'Virtual Machine TEST01'] }
  - script: [Stop-ClusterGroup PRINT01, +10m, Start-ClusterGroup PRINT01]
blueprint:
  windows: 2022
  backgroundEvents: yes
  networks:
    - { name: Management, subnet: 10.0.1.0/24, role: cluster, speed: 10Gbit/s }
    - { name: Migration, subnet: 10.0.2.0/24, role: both, speed: 25Gbit/s }
  defaults:
    host: { memory: 64GB, adapters: [NIC1, NIC2, NIC3], switches: [{ name: Production, uplinks: [NIC1, NIC2] }] }
    vm: { memory: 4GB, disk: 40GB, dirtyRate: 5MB/s, volume: CSV1, switch: Production, processorCompatibility: MinimumFeatureSet }
  witnessShares: ['\\FS1\Witness', '\\FS2\Witness']
  cluster:
    name: CLU1
    settings: { AutoBalancerMode: 0 }
    witness: { kind: fileShare, name: '\\FS1\Witness' }
    nodes:
      - { name: HV01, cpu: Cascade Lake }
      - { name: HV02, cpu: Cascade Lake }
      - { name: HV03, cpu: Ice Lake }
  storage:
    - name: SAN1
      volumes:
        - { name: CSV1, size: 2TB, bandwidth: 2GB/s, coordinator: HV01 }
        - { name: CSV2, size: 2TB, bandwidth: 2GB/s, coordinator: HV03 }
    - { name: HV01 disks, host: HV01, volumes: [{ name: HV01-D, size: 900GB, bandwidth: 1GB/s }] }
    - { name: HV02 disks, host: HV02, volumes: [{ name: HV02-D, size: 900GB, bandwidth: 1GB/s }] }
    - { name: HV03 disks, host: HV03, volumes: [{ name: HV03-D, size: 900GB, bandwidth: 1GB/s }] }
  vms:
    - { name: SQL01, on: HV01, memory: 16GB, disk: 80GB, io: 40MB/s }
    - { name: ERP01, on: HV02, memory: 16GB, disk: 60GB, io: 20MB/s, preferredOwners: [HV02] }
    - { name: FILE01, on: HV03, memory: 16GB, disk: 100GB, io: 20MB/s, volume: CSV2 }
    - { name: DC01, on: HV01, priority: High }
    - { name: PRINT01, on: HV02, iso: 'C:\ClusterStorage\CSV2\ISO\drivers.iso' }
    - { name: WEB01, on: HV03, volume: CSV2 }
    - { name: TEST01, on: HV01, volume: CSV2 }
    - { name: TEST02, on: HV02, volume: CSV2 }
    - { name: TEST03, on: HV03, volume: CSV2 }
