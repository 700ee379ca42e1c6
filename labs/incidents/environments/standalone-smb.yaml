tags: [standalone, kerberos]
values:
  switch: Datacenter
  subnet: 10.30.0.0/24
  moveOptions: ""
objects:
  standaloneVm:
    - { vm: SHOP-WEB, host: HYP21, other: HYP22 }
    - { vm: SHOP-API, host: HYP22, other: HYP21 }
activity:
  - script: [Restart-VM MONITOR -ComputerName HYP21 -Force]
  - script: [Stop-VM REPORTS -ComputerName HYP22, +45m, Start-VM REPORTS -ComputerName HYP22]
  - { afterCause: false, script: [Move-VM MONITOR HYP22 -ComputerName HYP21, +30m, Move-VM MONITOR HYP21 -ComputerName HYP22] }
blueprint:
  windows: 2025
  backgroundEvents: yes
  networks:
    - { name: Servers, subnet: 10.30.0.0/24, role: both, speed: 25Gbit/s }
  defaults:
    host: { memory: 128GB, cpu: Milan, adapters: [NIC1, NIC2], switches: [{ name: Datacenter, uplinks: [NIC1] }] }
    vm: { memory: 8GB, disk: 60GB, dirtyRate: 5MB/s, switch: Datacenter, volume: VMs }
  hosts:
    - name: HYP21
      liveMigration: { authentication: Kerberos, maximumLive: 4 }
      delegation: { anyProtocol: yes, services: [cifs/FILER1, cifs/HYP22, Microsoft Virtual System Migration Service/HYP22] }
    - name: HYP22
      liveMigration: { authentication: Kerberos }
      delegation: { anyProtocol: yes, services: [cifs/FILER1, cifs/HYP21, Microsoft Virtual System Migration Service/HYP21] }
  storage:
    - { name: FILER1, share: true, volumes: [{ name: VMs, size: 4TB, bandwidth: 2GB/s }] }
  vms:
    - { name: SHOP-WEB, on: HYP21 }
    - { name: MONITOR, on: HYP21, memory: 4GB }
    - { name: SHOP-API, on: HYP22 }
    - { name: REPORTS, on: HYP22, memory: 16GB }
