tags: [cluster]
objects:
  clusteredVm:
    - { vm: SQL01, host: HV01, other: HV02 }
    - { vm: WEB01, host: HV02, other: HV01 }
activity:
  - script: [Stop-ClusterGroup PRINT01, +10m, Start-ClusterGroup PRINT01]
  - { afterCause: false, script: [Move-ClusterSharedVolume CSV1 -Node HV02] }
blueprint:
  cluster: { name: CLU1, nodes: [HV01, HV02], settings: { AutoBalancerMode: 0 } }
  storage: [{ name: SAN1, volumes: [{ name: CSV1, size: 2TB }] }]
  vms:
    - { name: SQL01, on: HV01, memory: 8GB }
    - { name: WEB01, on: HV02, memory: 4GB }
    - { name: PRINT01, on: HV02, memory: 2GB }
