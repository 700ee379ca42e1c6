title: A standalone host in each of two sites
windows: 2025
startsAt: "09:00"

sites: [Lyon, Turin]
lines: [{ between: [Lyon, Turin], speed: 1Gbit/s, latency: 8ms }]

networks:
  - { name: Office network, subnet: 10.0.1.0/24, speed: 10Gbit/s }

witnessShares: ['\\FS1\Witness']
# HV11 is not a Replica server yet, and its firewall rules for replication are disabled.
hosts:
  - { name: HV01, site: Lyon, switches: [LAN], replicaServer: { authentication: Kerberos, entries: [HV11.contoso.com] } }
  - { name: HV11, site: Turin, switches: [LAN] }

storage:
  - { name: Disks of HV01, host: HV01, volumes: [{ name: HV01-D, size: 2TB, bandwidth: 500MB/s }] }
  - { name: Disks of HV11, host: HV11, volumes: [{ name: HV11-D, size: 2TB, bandwidth: 500MB/s }] }

vms:
  - { name: ERP01, on: HV01, memory: 8GB, disk: 20GB, changeRate: 1MB/s, boot: 45s, switch: LAN }
  - { name: STOCK01, on: HV11, memory: 4GB, disk: 5GB, changeRate: 100KB/s, switch: LAN }
