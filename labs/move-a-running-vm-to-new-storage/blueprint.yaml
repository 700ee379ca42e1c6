title: An old volume, a new volume and a file share
windows: 2025
startsAt: "11:30"

networks:
  - { name: Cluster network, subnet: 10.0.1.0/24, role: both, speed: 10Gbit/s }

defaults:
  host: { memory: 64GB, cores: 32 }
  vm: { memory: 4GB, dirtyRate: 1MB/s, io: 1MB/s, disk: 40GB, volume: CSV2 }

witnessShares: ['\\FS1\Witness']
cluster:
  name: CLU1
  settings: { AutoBalancerMode: 0 } # only the learner moves VMs here
  nodes: [HV01, HV02, HV03]

storage:
  - name: SAN1
    volumes:
      - { name: CSV1, size: 1TB, bandwidth: 512MB/s, coordinator: HV01 }
  - name: SAN2
    volumes:
      - { name: CSV2, size: 2TB, bandwidth: 1GB/s, coordinator: HV02 }
  - { name: FS2, share: true, volumes: [{ name: VMStore, size: 500GB, bandwidth: 512MB/s }] }
  - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 500GB, bandwidth: 512MB/s }] }

vms:
  - { name: SQL01, on: HV01, memory: 8GB, disk: 120GB, volume: CSV1 }
  - { name: APP01, on: HV01 }
  - { name: APP02, on: HV01 }
  - { name: FILE01, on: HV01, disk: 120GB, volume: CSV1 }
  - { name: WEB01, on: HV02, volume: CSV1 }
  - { name: DEV01, on: HV03, disk: 20GB, volume: CSV1 }
  - { name: SHOP01, on: HV01, disk: 200GB, volume: VMStore }
  - { name: SHOP02, on: HV01, disk: 200GB, volume: VMStore }
