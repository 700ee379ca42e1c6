format: faultline/scenario/1
needs: { unplannedHostFailure: { rpo: 60s }, storageMoveWithoutDowntime: yes, plannedSiteMove: { rpo: 0s, rto: 172800s } }
have:
  datacenterEdition: yes
  hosts: 4
  hostCores: 59
  hostSockets: 2
  hostCoreReserve: 2
  domain: yes
  machinesApart: no
  secondSite: yes
  secondSiteStorage: 10605GB
  secondSiteCapacity: yes
  secondSiteWindows: 2022
  stretched: yes
  toAzure: 1083Mbit/s
  sharedVolumes: 4
  localDrives: yes
  cacheDrives: 2
  witnessApart: yes
  resiliencyPeriod: 0s
  compatibilityMode: yes
  backupInterval: 2h
  restoreTime: 3h
