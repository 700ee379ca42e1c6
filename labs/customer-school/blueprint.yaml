title: A school with two server rooms
windows: 2025
startsAt: "09:00"

networks:
  - { name: Office network, subnet: 10.0.0.0/24, speed: 10Gbit/s }
  - { name: Storage network, subnet: 10.0.1.0/24, speed: 25Gbit/s }

defaults:
  host: { memory: 64GB, cpu: Cascade Lake, cores: 16, switches: [LAN] }
  vm: { memory: 8GB, disk: 40GB, changeRate: 1MB/s, switch: LAN }

witnessShares: ['\\FS1\Spare', '\\FS2\Spare']
hosts:
  - { name: HV01 }
  - { name: HV02 }
  - { name: HV03, cpu: Sapphire Rapids }
  - { name: HV04, cpu: Sapphire Rapids }

storage:
  - name: SAN1
    shared: true
    volumes:
      - { name: Cluster Disk 1, size: 2TB, bandwidth: 1GB/s }
  - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV02, host: HV02, volumes: [{ name: HV02-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV03, host: HV03, volumes: [{ name: HV03-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV04, host: HV04, volumes: [{ name: HV04-D, size: 500GB, bandwidth: 500MB/s }] }

# The VMs that must not be stopped already have processor compatibility mode.
vms:
  - { name: GRADES, on: HV01, volume: HV01-D, processorCompatibility: MinimumFeatureSet }
  - { name: MAIL, on: HV02, volume: HV02-D, processorCompatibility: MinimumFeatureSet }
  - { name: FILES, on: HV03, volume: HV03-D, processorCompatibility: MinimumFeatureSet }
  - { name: LIBRARY, on: HV04, volume: HV04-D }
