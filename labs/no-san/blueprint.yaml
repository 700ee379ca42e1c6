title: Four servers with drives of their own
windows: 2025
startsAt: "09:00"

networks:
  - { name: Storage network, subnet: 10.0.1.0/24, speed: 25Gbit/s, rdma: yes }
  - { name: Management network, subnet: 10.0.0.0/24, speed: 10Gbit/s }

defaults:
  host: { memory: 64GB, cpu: Ice Lake, cores: 32, drives: 4 }

witnessShares: ['\\NAS1\Witness']

hosts:
  - { name: HV01 }
  - { name: HV02 }
  - { name: HV03 }
  - { name: HV04 }

vms:
  - { name: APP01, on: HV01, memory: 8GB, disk: 200GB, io: 5MB/s }
  - { name: DB01, on: HV02, memory: 4GB, disk: 20GB }
