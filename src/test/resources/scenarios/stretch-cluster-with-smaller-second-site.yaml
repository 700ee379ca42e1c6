format: faultline/scenario/1
needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 2m, rpo: 15m }, siteDisaster: { rpo: 24h, rto: 4h } }
have: { hostMemory: 512GB, hostCores: 128, processors: ['AMD EPYC 7543'], domain: yes, sharedStorage: no, localDrives: no, azure: no, betweenSites: 78Mbit/s, roundTrip: 3ms, secondSiteHostMemory: 384GB, secondSiteHostCores: 64, secondSiteStorage: 16298GB, secondSiteWindows: 2022, decision: 1h, recoveryPoints: 12, hostCoreReserve: 1, vcpus: 295, vmCount: 49, vmMemory: 929792MB, vmStorage: 18109GB }
workloads:
  - { name: Group 1, vcpus: 80, vms: 10, needs: { siteDisaster: exempt } }
  - { name: Group 2, vcpus: 80, vms: 10 }
  - { name: Group 3, memory: 32768MB, storage: 3260GB, vms: 4 }
