title: A clinic with a laboratory
windows: 2025
startsAt: "09:00"

sites: [Graz, Leoben]
lines:
  - { between: [Graz, Leoben], speed: 200Mbit/s, latency: 8ms }

networks:
  - { name: Office network, subnet: 10.0.0.0/24, speed: 10Gbit/s }
  - { name: Storage network, subnet: 10.0.1.0/24, speed: 25Gbit/s }

defaults:
  host: { memory: 64GB, cpu: Cascade Lake, cores: 16, switches: [LAN] }
  vm: { memory: 8GB, disk: 40GB, changeRate: 1MB/s, switch: LAN }

witnessShares: []
hosts:
  - { name: HV01, site: Graz }
  - { name: HV02, site: Graz, cpu: Sapphire Rapids }
  - { name: HV03, site: Graz, nics: [Office network], iscsi: no }
  - { name: HV11, site: Leoben, nics: [Office network], iscsi: no }

storage:
  - name: SAN1
    shared: true
    volumes:
      - { name: Cluster Disk 1, size: 2TB, bandwidth: 1GB/s }
      - { name: Cluster Disk 2, size: 1GB, bandwidth: 1GB/s }
  - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV02, host: HV02, volumes: [{ name: HV02-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV03, host: HV03, volumes: [{ name: HV03-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV11, host: HV11, volumes: [{ name: HV11-D, size: 2TB, bandwidth: 500MB/s }] }

# The VMs that must not be stopped already have processor compatibility mode.
vms:
  - { name: CHARTS, on: HV01, volume: HV01-D, processorCompatibility: MinimumFeatureSet }
  - { name: BOOKING, on: HV02, volume: HV02-D }
  - { name: LAB, on: HV11, disk: 10GB }
