format: faultline/scenario/1
needs: { unplannedHostFailure: { rto: 300s }, siteDisaster: { rpo: 30s } }
have:
  datacenterEdition: yes
  hosts: 2
  hostCoreReserve: 2
  processors: ['Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz', 'Intel(R) Xeon(R) W-2295 CPU @ 3.00GHz']
  domain: yes
  vmCount: 140
  vcpus: 420
  peakCpuCores: 28
  vmStorage: 14280GB
  machinesApart: no
  secondSiteHosts: 2
  secondSiteCapacity: yes
  betweenSites: 221Mbit/s
  roundTrip: 1ms
  copiedDisks: no
  sharedVolumes: 4
  localDrives: yes
  capacityDrives: 8
  mirrorPercent: 10
  witnessApart: yes
  compatibilityMode: yes
  memoryWrites: 900MB/s
  failoverTime: 22h
  siteLinkInterval: 30m
  siteLinkNotification: yes
