# A branch host that replicates to the head office with Kerberos.
tags: [replica, kerberos]
history: [4h, 5h] # every replication cycle costs events
values:
  host: GRZ-HV1
  primaryHosts: GRZ-HV1
  primaryName: GRZ-HV1.contoso.com
  replicaHost: VIE-HV1
  authorized: GRZ-HV1.contoso.com
  protocol: HTTP
  port: 80
  switch: Office
  spareVm: PILOT
objects:
  replicatedVm:
    - { vm: DISPATCH, otherVm: CUSTOMS }
    - { vm: CUSTOMS, otherVm: DISPATCH }
activity:
  - script: [Checkpoint-VM GRZ-DC -ComputerName GRZ-HV1, +12m, Remove-VMSnapshot -VMName GRZ-DC -ComputerName GRZ-HV1]
  - script: [Stop-VM VIE-DC -ComputerName VIE-HV1, +3m, Start-VM VIE-DC -ComputerName VIE-HV1]
  - afterCause: false
    script: [Start-VMFailover CUSTOMS -ComputerName VIE-HV1 -AsTest, +10m, Stop-VMFailover CUSTOMS -ComputerName VIE-HV1]
blueprint:
  backgroundEvents: yes
  windows: 2025
  sites: [Graz, Vienna]
  lines: [{ between: [Graz, Vienna], speed: 1Gbit/s, latency: 8ms }]
  networks:
    - { name: Ethernet, subnet: 10.31.0.0/24, speed: 10Gbit/s }
  defaults:
    host: { memory: 64GB, switches: [Office, { name: Isolated, type: Private }] }
    vm: { switch: Office, changeRate: 256KB/s }
  hosts:
    - { name: GRZ-HV1, site: Graz }
    - name: VIE-HV1
      site: Vienna
      replicaServer: { authentication: Kerberos, entries: [GRZ-HV1.contoso.com] }
  storage:
    - { name: Disks of GRZ-HV1, host: GRZ-HV1, volumes: [{ name: GRZ-HV1-D, size: 1TB }] }
    - { name: Disks of VIE-HV1, host: VIE-HV1, volumes: [{ name: VIE-HV1-D, size: 1TB }] }
  vms:
    - name: DISPATCH
      on: GRZ-HV1
      memory: 16GB
      disk: 40GB
      dataDisks: [{ name: DISPATCH-Data, size: 20GB }]
      replication: { to: VIE-HV1, interval: 5m }
    - name: CUSTOMS
      on: GRZ-HV1
      memory: 16GB
      disk: 40GB
      dataDisks: [{ name: CUSTOMS-Data, size: 20GB }]
      replication: { to: VIE-HV1, interval: 5m }
    - { name: GRZ-DC, on: GRZ-HV1, memory: 4GB, disk: 40GB }
    - { name: VIE-DC, on: VIE-HV1, memory: 4GB, disk: 40GB }
    - { name: PILOT, on: VIE-HV1, memory: 48GB, disk: 60GB, state: Off }
