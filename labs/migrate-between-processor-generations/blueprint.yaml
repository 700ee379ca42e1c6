title: Two older nodes and a newer one
windows: 2025
startsAt: "21:00"

networks:
  - { name: Cluster network, subnet: 10.0.1.0/24, role: both, speed: 10Gbit/s }

defaults:
  host: { memory: 64GB, cores: 32, switches: [Production] }
  vm: { memory: 4GB, dirtyRate: 2MB/s, boot: 40s, switch: Production }

witnessShares: ['\\FS1\Witness']
cluster:
  name: CLU1
  settings: { AutoBalancerMode: 0 } # only the learner moves VMs here
  nodes:
    - { name: HV01, cpu: Skylake }
    - { name: HV02, cpu: Skylake }
    - { name: HV03, cpu: Ice Lake, switches: [Production, Setup] }

storage:
  - name: SAN1
    volumes:
      - { name: CSV1, size: 4TB, coordinator: HV01 }

vms:
  - { name: APP01, on: HV01 }
  - { name: DC01, on: HV02 }
  - { name: WEB01, on: HV03 }
  - { name: SHOP01, on: HV03 }
  - { name: CRM01, on: HV03, processorCompatibility: MinimumFeatureSet }
  - { name: FILE01, on: HV03, processorCompatibility: MinimumFeatureSet }
