title: A hotel with two power circuits
windows: 2025
startsAt: "09:00"

networks:
  - { name: Office network, subnet: 10.0.0.0/24, speed: 10Gbit/s }
  - { name: Storage network, subnet: 10.0.1.0/24, speed: 25Gbit/s, rdma: yes }

defaults:
  host: { memory: 64GB, cpu: Cascade Lake, cores: 16, switches: [LAN] }
  vm: { memory: 8GB, disk: 40GB, changeRate: 1MB/s, switch: LAN }

witnessShares: ['\\FS1\Spare']
hosts:
  - { name: HV01, drives: 4 }
  - { name: HV02, drives: 4 }
  - { name: HV03, drives: 4, cpu: Sapphire Rapids }
  - { name: HV04, drives: 4, cpu: Sapphire Rapids }

storage:
  - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV02, host: HV02, volumes: [{ name: HV02-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV03, host: HV03, volumes: [{ name: HV03-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV04, host: HV04, volumes: [{ name: HV04-D, size: 500GB, bandwidth: 500MB/s }] }

# The VMs that must not be stopped already have processor compatibility mode.
vms:
  - { name: ROOMS, on: HV01, volume: HV01-D, processorCompatibility: MinimumFeatureSet }
  - { name: KEYS, on: HV02, volume: HV02-D, processorCompatibility: MinimumFeatureSet }
  - { name: KITCHEN, on: HV03, volume: HV03-D, processorCompatibility: MinimumFeatureSet }
  - { name: WEBSITE, on: HV04, volume: HV04-D }
