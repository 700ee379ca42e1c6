format: faultline/scenario/1
name: Server room
needs:
  plannedHostMaintenance: yes
  unplannedHostFailure: { rto: 10m }
have: { windows: 2025, datacenterEdition: yes, domain: yes, sharedStorage: yes, witness: no, storageNetwork: 10Gbit/s }
workloads:
  - { name: Databases, match: ['SQL*'], needs: { unplannedHostFailure: { rto: 2m } } }
