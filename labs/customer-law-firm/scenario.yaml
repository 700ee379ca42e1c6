# The same requirements for the advisor, which the debrief opens.
format: faultline/scenario/1
name: A law firm with a branch office
needs:
  plannedHostMaintenance: yes
  unplannedHostFailure: { rto: "{{hostRtoMinutes}}m" }
  storageMoveWithoutDowntime: yes
  noExternalSan: yes
  siteDisaster: { rpo: "{{rpoMinutes}}m", rto: "{{siteRtoMinutes}}m" }
have:
  windows: 2025
  datacenterEdition: yes
  domain: yes
  hosts: 3
  hostCores: 16
  hostMemory: 64GB
  processors: [Xeon Gold 6230]
  sharedStorage: no
  localDrives: yes
  secondVolume: yes
  storageNetwork: 25Gbit/s
  witness: no
  vmCount: 4
  vmMemory: 32GB
  writes: 4MB/s
  secondSite: yes
  secondSiteHosts: 1
  secondSiteHostMemory: 64GB
  betweenSites: 200Mbit/s
workloads:
  - { name: "CASES, BILLING and ARCHIVE", vms: 3, memory: 24GB, writes: 3MB/s, needs: { siteDisaster: exempt } }
