format: faultline/policy/1
name: Production
spareHosts: N+1
headroomPercent: 20%
vcpusPerCore: '4:1'
oldestWindows: 2022
minimumS2dNodes: 3
needs:
  plannedHostMaintenance: yes
  unplannedHostFailure: { rpo: 0s, rto: 10m }
  siteDisaster: { rpo: 15m, rto: 4h }
