format: faultline/scenario/1
outOfScope: 'retired*'
needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 24h, rto: 30m } }
have: { hosts: 8, hostMemory: 192GB, processors: ['Sapphire Rapids', 'Xeon E5-2680 v4'], localDrives: yes, capacityDrives: 5, capacityDriveSize: 1300GB, secondSite: no, azure: no, guestBoot: 30s, initialReplicationWindow: 14d, newHosts: { maker: amd }, stretched: yes, vcpus: 169, vmCount: 37, vmMemory: 403456MB, vmStorage: 16809GB }
policy: { spareHosts: 2, vcpusPerCore: 6 }
workloads:
  - { name: Group 1, memory: 73728MB, vms: 9, needs: { siteDisaster: { rpo: 1h, rto: 4h } } }
  - { name: Group 2, memory: 73728MB, vms: 9, needs: { siteDisaster: exempt } }
