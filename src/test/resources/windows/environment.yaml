windows: 2022
defaults:
  host: { replicaServer: yes }
  vm: { memory: 4GB, disk: 10GB, changeRate: 10KB/s }
networks:
  - { name: Cluster network, subnet: 10.0.1.0/24, role: cluster }
  - { name: Migration network, subnet: 10.0.2.0/24, role: both }
clusters:
  - { name: CA, replicaBroker: BA, nodes: [A1, A2, A3] }
  - name: CB
    replicaBroker: BB
    witness: { kind: cloud, name: wb }
    nodes: [{ name: B1, drives: 4 }, { name: B2, drives: 4 }, { name: B3, drives: 4 }]
    storageSpacesDirect: { volumes: [{ name: V1, size: 200GB }] }
hosts: [H1, H2, { name: H3, drives: 4, iscsi: no }]
storage:
  - { name: SAN, cluster: CA, volumes: [Cluster Disk 1, Cluster Disk 2] }
  - { name: SAN2, shared: true, volumes: [Cluster Disk 3] }
vms:
  - { name: APP, on: A1, volume: Cluster Disk 2 }
  - { name: WEB, on: A2, volume: Cluster Disk 2, replication: { to: BB, on: B1 } }
  - { name: ONE, on: H1, replication: H2 }
  - { name: SOLO, on: H1 }
input: ['2']
