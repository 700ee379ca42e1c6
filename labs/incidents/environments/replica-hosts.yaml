# A standalone host in each of two sites.
tags: [replica, https]
history: [4h, 5h] # every replication cycle costs events
values:
  host: BOS-HV1
  primaryHosts: BOS-HV1
  primaryName: BOS-HV1.contoso.com
  replicaHost: DEN-HV1
  authorized: BOS-HV1.contoso.com
  protocol: HTTPS
  port: 443
  switch: LAN
  spareVm: TRAINING
objects:
  replicatedVm:
    - { vm: ORDERS, otherVm: PAYROLL }
    - { vm: PAYROLL, otherVm: ORDERS }
activity:
  - script: [Checkpoint-VM BOS-DC -ComputerName BOS-HV1, +12m, Remove-VMSnapshot -VMName BOS-DC -ComputerName BOS-HV1]
  - script: [Stop-VM DEN-DC -ComputerName DEN-HV1, +3m, Start-VM DEN-DC -ComputerName DEN-HV1]
  - afterCause: false
    script: [Start-VMFailover PAYROLL -ComputerName DEN-HV1 -AsTest, +10m, Stop-VMFailover PAYROLL -ComputerName DEN-HV1]
blueprint:
  backgroundEvents: yes
  windows: 2022
  sites: [Boston, Denver]
  lines: [{ between: [Boston, Denver], speed: 1Gbit/s, latency: 40ms }]
  networks:
    - { name: Ethernet, subnet: 10.30.0.0/24, speed: 10Gbit/s }
  defaults:
    host: { memory: 64GB, switches: [LAN, { name: Isolated, type: Private }] }
    vm: { switch: LAN, changeRate: 256KB/s }
  hosts:
    - { name: BOS-HV1, site: Boston }
    - name: DEN-HV1
      site: Denver
      replicaServer: { authentication: Certificate, entries: [BOS-HV1.contoso.com] }
  storage:
    - { name: Disks of BOS-HV1, host: BOS-HV1, volumes: [{ name: BOS-HV1-D, size: 1TB }] }
    - { name: Disks of DEN-HV1, host: DEN-HV1, volumes: [{ name: DEN-HV1-D, size: 1TB }] }
  vms:
    - name: ORDERS
      on: BOS-HV1
      memory: 16GB
      disk: 40GB
      dataDisks: [{ name: ORDERS-Data, size: 20GB }]
      replication: { to: DEN-HV1, interval: 5m }
    - name: PAYROLL
      on: BOS-HV1
      memory: 16GB
      disk: 40GB
      dataDisks: [{ name: PAYROLL-Data, size: 20GB }]
      replication: { to: DEN-HV1, interval: 5m }
    - { name: BOS-DC, on: BOS-HV1, memory: 4GB, disk: 40GB }
    - { name: DEN-DC, on: DEN-HV1, memory: 4GB, disk: 40GB }
    - { name: TRAINING, on: DEN-HV1, memory: 48GB, disk: 60GB, state: Off }
