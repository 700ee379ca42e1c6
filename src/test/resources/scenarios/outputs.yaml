format: faultline/scenario/1
needs: { plannedHostMaintenance: yes, storageMoveWithoutDowntime: yes, plannedSiteMove: { rto: 1200s } }
have:
  windows: 2022
  hostMemoryReserve: 12GB
  spareMemoryForOneHost: yes
  domain: yes
  vmCount: 12
  writes: 3919872B/s
  growthYears: 2
  machinesApart: no
  secondSiteHosts: 1
  secondSiteCapacity: yes
  betweenSites: 6271Mbit/s
  toAzure: 62Mbit/s
  secondVolume: yes
  capacityDriveSize: 2TB
  cacheDriveSize: 1TB
  usableCapacity: 4140GB
  witness: no
  witnessKind: cloud
  balancedVotes: yes
  ownMigrationNetwork: yes
  backupInterval: 23h
