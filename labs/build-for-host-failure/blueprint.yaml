title: Two new servers in a branch office
windows: 2025
startsAt: "09:00"

networks:
  - { name: Management network, subnet: 10.0.0.0/24, speed: 1Gbit/s }
  - { name: Storage network, subnet: 10.0.1.0/24, speed: 25Gbit/s, rdma: yes }

defaults:
  host: { memory: 64GB, cpu: Ice Lake, cores: 16, drives: 4 }

witnessShares: ['\\ROUTER\Witness']
hosts:
  - { name: HV01, adapters: [NIC1, NIC2] }
  - { name: HV02, adapters: [NIC1, NIC2] }
