title: A bakery with three shops
windows: 2025
startsAt: "09:00"

sites: [Lille, Arras, Lens, Douai]
lines:
  - { between: [Lille, Arras], speed: 200Mbit/s, latency: 8ms }
  - { between: [Arras, Lens], speed: 200Mbit/s, latency: 8ms }
  - { between: [Arras, Douai], speed: 10Mbit/s, latency: 8ms }

networks:
  - { name: Office network, subnet: 10.0.0.0/24, speed: 10Gbit/s }
  - { name: Storage network, subnet: 10.0.1.0/24, speed: 25Gbit/s, rdma: yes }

defaults:
  host: { memory: 64GB, cpu: Cascade Lake, cores: 16, switches: [LAN] }
  vm: { memory: 8GB, disk: 40GB, changeRate: 1MB/s, switch: LAN }

witnessShares: ['\\FS1\Spare', '\\FS2\Spare']
hosts:
  - { name: HV01, site: Lille, drives: 4 }
  - { name: HV02, site: Lille, drives: 4 }
  - { name: HV11, site: Arras, nics: [Office network] }
  - { name: HV21, site: Lens, nics: [Office network] }
  - { name: HV31, site: Douai, nics: [Office network] }

storage:
  - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV02, host: HV02, volumes: [{ name: HV02-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV11, host: HV11, volumes: [{ name: HV11-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV21, host: HV21, volumes: [{ name: HV21-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV31, host: HV31, volumes: [{ name: HV31-D, size: 2TB, bandwidth: 500MB/s }] }

vms:
  - { name: RECIPES, on: HV01, volume: HV01-D }
  - { name: TILLS, on: HV02, volume: HV02-D }
  - { name: OVENS, on: HV11, disk: 10GB, changeRate: 4MB/s }
