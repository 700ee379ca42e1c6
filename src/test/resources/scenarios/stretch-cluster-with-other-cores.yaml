format: faultline/scenario/1
needs: { unplannedHostFailure: { rto: 30m }, siteDisaster: { rpo: 1h, rto: 30m } }
have: { hostMemory: 64GB, hostCores: 16, processors: ['AMD EPYC 7543'], domain: yes, windows: 2022, datacenterEdition: yes, sharedStorage: yes, oneCluster: no, storageNetwork: 10Gbit/s, secondSite: yes, azure: yes, toAzure: 26Mbit/s, betweenSites: 35Mbit/s, secondSiteHosts: 1, secondSiteHostCores: 64, secondSiteStorage: 16243GB, secondSiteWindows: 2022, guestBoot: 1m, replicationFrequency: 15m, averageWrites: 2079KB/s, vmCount: 33, vmMemory: 370688MB, vmStorage: 14767GB }
policy: { headroomPercent: 10 }
