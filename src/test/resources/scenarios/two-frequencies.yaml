format: faultline/scenario/1
needs: { unplannedHostFailure: { rto: 10m, rpo: 15m }, siteDisaster: { rpo: 30m, rto: 30m } }
have: { growthPercent: 30, growthYears: 2, hosts: 9, hostMemory: 96GB, hostCores: 16, processors: ['Sapphire Rapids'], domain: yes, windows: 2025, sharedStorage: yes, oneCluster: yes, witness: yes, storageNetwork: 25Gbit/s, secondSite: yes, azure: no, betweenSites: 21Mbit/s, roundTrip: 1ms, secondSiteHosts: 1, secondSiteHostMemory: 1024GB, secondSiteHostCores: 48, secondSiteStorage: 15371GB, secondSiteWindows: 2025, witnessKind: disk, peakCpuCores: 24, vcpus: 166, vmCount: 42, vmMemory: 309248MB, vmStorage: 13974GB, writes: 3130KB/s }
workloads:
  - { name: Group 1, memory: 32768MB, vms: 8, needs: { siteDisaster: exempt } }
  - { name: Group 2, memory: 65536MB, vms: 8, writes: 920KB/s, kind: fileServer, needs: { siteDisaster: { rpo: 5m, rto: 1h } } }
