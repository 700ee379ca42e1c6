title: A factory with two warehouses
windows: 2025
startsAt: "09:00"

sites: [Brno, Zlin, Olomouc, Ostrava]
lines:
  - { between: [Brno, Zlin], speed: 200Mbit/s, latency: 8ms }
  - { between: [Zlin, Olomouc], speed: 200Mbit/s, latency: 8ms }
  - { between: [Zlin, Ostrava], speed: 10Mbit/s, latency: 8ms }

networks:
  - { name: Office network, subnet: 10.0.0.0/24, speed: 10Gbit/s }
  - { name: Storage network, subnet: 10.0.1.0/24, speed: 25Gbit/s }

defaults:
  host: { memory: 64GB, cpu: Cascade Lake, cores: 16, switches: [LAN] }
  vm: { memory: 8GB, disk: 40GB, changeRate: 1MB/s, switch: LAN }

witnessShares: []
hosts:
  - { name: HV01, site: Brno }
  - { name: HV02, site: Brno }
  - { name: HV03, site: Brno }
  - { name: HV11, site: Zlin, nics: [Office network], iscsi: no }
  - { name: HV21, site: Olomouc, nics: [Office network], iscsi: no }
  - { name: HV31, site: Ostrava, nics: [Office network], iscsi: no }

storage:
  - name: SAN1
    shared: true
    volumes:
      - { name: Cluster Disk 1, size: 2TB, bandwidth: 1GB/s }
      - { name: Cluster Disk 2, size: 1GB, bandwidth: 1GB/s }
  - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV02, host: HV02, volumes: [{ name: HV02-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV11, host: HV11, volumes: [{ name: HV11-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV21, host: HV21, volumes: [{ name: HV21-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV31, host: HV31, volumes: [{ name: HV31-D, size: 2TB, bandwidth: 500MB/s }] }

vms:
  - { name: PLANNING, on: HV01, volume: HV01-D }
  - { name: QUALITY, on: HV02, volume: HV02-D }
  - { name: ROBOTS, on: HV11, disk: 10GB, changeRate: 4MB/s }
