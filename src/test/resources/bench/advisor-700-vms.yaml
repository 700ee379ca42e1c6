format: faultline/scenario/1
needs:
  plannedHostMaintenance: yes
  unplannedHostFailure: { rto: 15m }
  siteDisaster: { rpo: 15m, rto: 4h }
have:
  windows: 2022
  hosts: 14
  hostMemory: 512GB
  processors: [Ice Lake]
  sharedStorage: yes
  witness: yes
  domain: yes
  secondSite: yes
  secondSiteHosts: 14
  secondSiteHostMemory: 512GB
  betweenSites: 10Gbit/s
  roundTrip: 20ms
  azure: no
  vmCount: 700
  vmMemory: 5600GB
  writes: 35MB/s
