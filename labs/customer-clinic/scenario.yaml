# The same requirements for the advisor, which the debrief opens.
format: faultline/scenario/1
name: A clinic with a laboratory
needs:
  plannedHostMaintenance: yes
  unplannedHostFailure: { rto: "{{hostRtoMinutes}}m" }
  storageMoveWithoutDowntime: yes
  noExternalSan: no
  siteDisaster: { rpo: "{{rpoMinutes}}m", rto: "{{siteRtoMinutes}}m" }
have:
  windows: 2025
  datacenterEdition: yes
  domain: yes
  hosts: 2
  hostCores: 16
  hostMemory: 64GB
  processors: [Xeon Gold 6230, Xeon Gold 6430]
  sharedStorage: yes
  localDrives: no
  secondVolume: yes
  storageNetwork: 25Gbit/s
  witness: yes
  vmCount: 3
  vmMemory: 24GB
  writes: 3MB/s
  secondSite: yes
  secondSiteHosts: 1
  secondSiteHostMemory: 64GB
  betweenSites: 200Mbit/s
workloads:
  - { name: "CHARTS and BOOKING", vms: 2, memory: 16GB, writes: 2MB/s, needs: { siteDisaster: exempt } }
