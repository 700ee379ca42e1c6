format: faultline/scenario/1
needs: { siteDisaster: { rpo: 0s, rto: 90s }, storageMoveWithoutDowntime: yes }
have:
  windows: 2022
  hosts: 4
  hostMemory: 74GB
  hostMemoryReserve: 12GB
  processors: ['AMD EPYC 7543 32-Core Processor', 'Turin']
  newHosts: 'Intel(R) Xeon(R) CPU E5-2680 v4 @ 2.40GHz'
  spareMemoryForOneHost: no
  vmMemory: 120GB
  largestVm: 80GB
  vmStorage: 1740GB
  writes: 503808B/s
  averageWrites: 125952B/s
  guestBoot: 55s
  machinesApart: yes
  guestClusters: no
  secondSiteHostMemory: 150GB
  secondSiteHostCores: 71
  secondSiteStorage: 4932GB
  secondSiteCapacity: yes
  secondSiteWindows: 2022
  roundTrip: 4ms
  stretched: no
  copiedDisks: yes
  sharedStorage: yes
  sharedVolumes: 2
  refs: no
  localDrives: yes
  capacityDrives: 10
  capacityDriveSize: 3TB
  capacityMedia: ssd
  cacheDrives: 1
  cacheDriveSize: 6TB
  usableCapacity: 1572GB
  witness: yes
  witnessKind: cloud
  witnessApart: yes
  balancedVotes: yes
  clusterNetworks: 2
  concurrentVmStarts: 64
  resiliencyPeriod: 240s
  storageNetwork: 1Gbit/s
  compatibilityMode: yes
  authentication: credssp
  performanceOption: smb
  ownMigrationNetwork: no
  failoverTime: 4h
  replicationFrequency: 5m
  recoveryPoints: 4
  initialReplicationWindow: 8d
  backupInterval: 19h
  restoreTime: 21h
  restoreHosts: yes
  standbyHost: yes
workloads:
  - { name: Workload 1, kind: sqlServer, memory: 30GB }
  - { name: Workload 2, kind: fileServer, memory: 30GB, needs: { plannedHostMaintenance: yes } }
  - { name: Workload 3, kind: sqlServer, vms: 3, memory: 30GB, writes: 125952B/s, applicationReplication: yes }
