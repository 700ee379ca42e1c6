# The same requirements for the advisor, which the debrief opens.
format: faultline/scenario/1
name: A school with two server rooms
needs:
  plannedHostMaintenance: yes
  unplannedHostFailure: { rto: "{{hostRtoMinutes}}m" }
  storageMoveWithoutDowntime: yes
  noExternalSan: no
  siteDisaster: no
have:
  windows: 2025
  datacenterEdition: yes
  domain: yes
  hosts: 4
  hostCores: 16
  hostMemory: 64GB
  processors: [Xeon Gold 6230, Xeon Gold 6430]
  sharedStorage: yes
  localDrives: no
  secondVolume: yes
  storageNetwork: 25Gbit/s
  witness: yes
  vmCount: 4
  vmMemory: 32GB
