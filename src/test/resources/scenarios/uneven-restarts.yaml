format: faultline/scenario/1
name: Customer 47
assessmentDate: 2027-01-01
needs: { unplannedHostFailure: { rto: 2m }, siteDisaster: { rpo: 30m, rto: 4h } }
have: { growthPercent: 10, hosts: 2, hostMemory: 768GB, hostCores: 128, processors: ['Sapphire Rapids', 'Xeon W-2295'], domain: yes, windows: 2022, datacenterEdition: yes, sharedStorage: no, oneCluster: no, witness: yes, storageNetwork: 10Gbit/s, localDrives: yes, capacityDrives: 7, capacityDriveSize: 19900GB, capacityMedia: ssd, resiliency: twoWayMirror, decimalDriveSizes: no, secondSite: no, azure: yes, guestBoot: 1m, decision: 10m, recoveryPoints: 12, restoreRate: 1GB/s, averageWrites: 39501KB/s, largestDisk: 263GB, vcpus: 756, vmCount: 189, vmMemory: 967680MB, vmStorage: 49707GB }
