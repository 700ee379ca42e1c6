title: A law firm with a branch office
windows: 2025
startsAt: "09:00"

sites: [Bern, Thun]
lines:
  - { between: [Bern, Thun], speed: 200Mbit/s, latency: 8ms }

networks:
  - { name: Office network, subnet: 10.0.0.0/24, speed: 10Gbit/s }
  - { name: Storage network, subnet: 10.0.1.0/24, speed: 25Gbit/s, rdma: yes }

defaults:
  host: { memory: 64GB, cpu: Cascade Lake, cores: 16, switches: [LAN] }
  vm: { memory: 8GB, disk: 40GB, changeRate: 1MB/s, switch: LAN }

witnessShares: []
hosts:
  - { name: HV01, site: Bern, drives: 4 }
  - { name: HV02, site: Bern, drives: 4 }
  - { name: HV03, site: Bern, drives: 4 }
  - { name: HV04, site: Bern, drives: 4, cpu: Milan }
  - { name: HV11, site: Thun, nics: [Office network] }

storage:
  - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV02, host: HV02, volumes: [{ name: HV02-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV03, host: HV03, volumes: [{ name: HV03-D, size: 500GB, bandwidth: 500MB/s }] }
  - { name: Disks of HV04, host: HV04, volumes: [{ name: HV04-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV11, host: HV11, volumes: [{ name: HV11-D, size: 2TB, bandwidth: 500MB/s }] }

vms:
  - { name: CASES, on: HV01, volume: HV01-D }
  - { name: BILLING, on: HV02, volume: HV02-D }
  - { name: ARCHIVE, on: HV03, volume: HV03-D }
  - { name: NOTARY, on: HV11, disk: 10GB }
