title: One production host and three unused hosts
windows: 2025
startsAt: "09:00"

sites: [Lyon, Turin]
lines: [{ between: [Lyon, Turin], speed: 500Mbit/s, latency: 12ms }]

networks:
  - { name: Management network, subnet: 10.0.0.0/24, speed: 10Gbit/s }

defaults:
  host: { memory: 64GB, cpu: Ice Lake, cores: 16 }

witnessShares: ['\\FS1\Witness']
hosts:
  - { name: HV01, site: Lyon, adapters: [NIC1], switches: [{ name: Production, uplinks: [NIC1] }] }
  - { name: HV02, site: Lyon, adapters: [NIC1] }
  - { name: HV11, site: Turin, adapters: [NIC1] }
  - { name: HV12, site: Turin, adapters: [NIC1] }

storage:
  - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV02, host: HV02, volumes: [{ name: HV02-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV11, host: HV11, volumes: [{ name: HV11-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV12, host: HV12, volumes: [{ name: HV12-D, size: 2TB, bandwidth: 500MB/s }] }

vms:
  - { name: ERP01, on: HV01, memory: 16GB, disk: 30GB, changeRate: 1MB/s, switch: Production }
  - { name: SQL01, on: HV01, memory: 16GB, disk: 30GB, changeRate: 1MB/s, switch: Production }
