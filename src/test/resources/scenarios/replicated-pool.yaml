format: faultline/scenario/1
needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 120s }, siteDisaster: { rpo: 60s }, storageMoveWithoutDowntime: yes, plannedSiteMove: { rpo: 600s } }
have:
  hostMemory: 243GB
  processors: ['Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz']
  vmCount: 23
  secondSiteHosts: 1
  secondSiteHostMemory: 657GB
  betweenSites: 3843Mbit/s
  copiedDisks: no
  toAzure: 38Mbit/s
  localDrives: yes
  decimalDriveSizes: yes
  capacityDriveSize: 3TB
  cacheDrives: 2
  cacheDriveSize: 1TB
  oneCluster: yes
  witnessKind: cloud
  clusterNetworks: 1
  concurrentVmStarts: 64
  resiliencyPeriod: 240s
  storageNetwork: 10Gbit/s
  compatibilityMode: yes
  authentication: kerberos
  decision: 19m
  replicationFrequency: 5m
  restoreTime: 6h
  buy: nothing
