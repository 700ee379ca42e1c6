title: Four servers that are not a cluster yet
windows: 2025
startsAt: "09:00"

networks:
  - { name: Management network, subnet: 10.0.0.0/24, speed: 1Gbit/s }
  - { name: Cluster network, subnet: 10.0.1.0/24, speed: 10Gbit/s }

defaults:
  host: { memory: 64GB, cpu: Ice Lake, cores: 32 }

witnessShares: ['\\NAS1\Witness']
hosts:
  - { name: HV01 }
  - { name: HV02 }
  - { name: HV03 }
  - { name: HV04 }

storage:
  - name: SAN1
    shared: true
    volumes:
      - { name: Cluster Disk 1, size: 2TB, bandwidth: 1GB/s }
      - { name: Cluster Disk 2, size: 2TB, bandwidth: 1GB/s }

vms:
  - { name: APP01, on: HV01, memory: 8GB, disk: 60GB }
  - { name: DB01, on: HV04, memory: 4GB, disk: 20GB }
