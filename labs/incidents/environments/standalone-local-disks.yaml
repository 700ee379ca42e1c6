tags: [standalone, kerberos]
values:
  switch: External
  subnet: 192.168.40.0/24
  moveOptions: ' -IncludeStorage -DestinationStoragePath D:\VMs'
objects:
  standaloneVm:
    - { vm: CRM, host: VHOST-A, other: VHOST-B }
    - { vm: WIKI, host: VHOST-A, other: VHOST-B }
    - { vm: PAYROLL, host: VHOST-B, other: VHOST-A }
activity:
  - script: [Restart-VM INTRANET -ComputerName VHOST-B -Force]
  - script: [Stop-VM BUILD -ComputerName VHOST-A, +30m, Start-VM BUILD -ComputerName VHOST-A]
  - script: [Save-VM INTRANET -ComputerName VHOST-B, +5m, Start-VM INTRANET -ComputerName VHOST-B]
blueprint:
  windows: 2022
  backgroundEvents: yes
  networks:
    - { name: LAN, subnet: 192.168.40.0/24, role: both, speed: 10Gbit/s }
  defaults:
    host: { memory: 64GB, adapters: [NIC1, NIC2], switches: [{ name: External, uplinks: [NIC1] }] }
    vm: { memory: 4GB, disk: 30GB, dirtyRate: 5MB/s, switch: External, processorCompatibility: MinimumFeatureSet }
  hosts:
    - name: VHOST-A
      cpu: Skylake
      liveMigration: { authentication: Kerberos }
      delegation: { anyProtocol: yes, services: [cifs/VHOST-B, Microsoft Virtual System Migration Service/VHOST-B] }
    - name: VHOST-B
      cpu: Ice Lake
      liveMigration: { authentication: Kerberos, maximumLive: 1 }
      delegation: { anyProtocol: yes, services: [cifs/VHOST-A, Microsoft Virtual System Migration Service/VHOST-A] }
  storage:
    - { name: VHOST-A disks, host: VHOST-A, volumes: [{ name: VHOST-A-D, size: 2TB, bandwidth: 1GB/s }] }
    - { name: VHOST-B disks, host: VHOST-B, volumes: [{ name: VHOST-B-D, size: 2TB, bandwidth: 1GB/s }] }
  vms:
    - { name: CRM, on: VHOST-A, memory: 8GB }
    - { name: WIKI, on: VHOST-A }
    - { name: BUILD, on: VHOST-A, iso: 'D:\ISO\toolchain.iso' }
    - { name: PAYROLL, on: VHOST-B, memory: 8GB }
    - { name: INTRANET, on: VHOST-B }
