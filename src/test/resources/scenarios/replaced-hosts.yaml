format: faultline/scenario/1
needs: { plannedHostMaintenance: yes, siteDisaster: yes, storageMoveWithoutDowntime: yes, plannedSiteMove: { rpo: 900s } }
have:
  windows: 2022
  datacenterEdition: yes
  hosts: 3
  hostMemory: 2096GB
  hostCores: 62
  hostCoreReserve: 2
  processors: ['Turin', 'Turin']
  newHosts: 'Intel(R) Xeon(R) CPU E5-2680 v4 @ 2.40GHz'
  spareMemoryForOneHost: yes
  domain: yes
  vmCount: 130
  vcpus: 520
  vmMemory: 2080GB
  largestVm: 48GB
  vmStorage: 18070GB
  writes: 40069120B/s
  averageWrites: 6678186B/s
  guestBoot: 86s
  machinesApart: no
  guestClusters: no
  secondSite: yes
  secondSiteHosts: 2
  secondSiteHostMemory: 3153GB
  secondSiteCapacity: no
  secondSiteWindows: 2022
  betweenSites: 160Mbit/s
  roundTrip: 20ms
  stretched: no
  copiedDisks: no
  azure: yes
  toAzure: 352Mbit/s
  sharedStorage: yes
  sharedVolumes: 3
  refs: yes
  secondVolume: yes
  localDrives: yes
  decimalDriveSizes: yes
  capacityDrives: 10
  capacityDriveSize: 2TB
  capacityMedia: hdd
  cacheDrives: 2
  cacheDriveSize: 4TB
  oneCluster: yes
  witness: yes
  witnessKind: disk
  witnessApart: yes
  balancedVotes: yes
  clusterNetworks: 2
  resiliencyPeriod: 30s
  storageNetwork: 10Gbit/s
  compatibilityMode: yes
  authentication: credssp
  performanceOption: tcpip
  rdma: yes
  ownMigrationNetwork: yes
  memoryWrites: 400MB/s
  decision: 7m
  failoverTime: 20h
  replicationFrequency: 5m
  recoveryPoints: 0
  backupInterval: 24h
  restoreTime: 18h
  restoreHosts: yes
  siteLinkInterval: 30m
workloads:
  - { name: Workload 1, kind: web, memory: 520GB }
  - { name: Workload 2, kind: web, vms: 32, applicationReplication: no }
  - { name: Workload 3, kind: fileServer, vms: 32, memory: 520GB, writes: 10017280B/s, needs: { unplannedHostFailure: { rpo: 900s, rto: 420s }, siteDisaster: { rpo: 300s, rto: 90s } } }
