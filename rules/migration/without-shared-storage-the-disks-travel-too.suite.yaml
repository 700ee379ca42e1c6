rule: LM-019
reports:
  - case: nothing is shared
    needs: { plannedHostMaintenance: yes }
    have: { sharedStorage: no }
  - case: two hosts share nothing
    needs: { plannedHostMaintenance: yes }
    have: { sharedStorage: no, hosts: 2 }
  - case: a cluster without pool drives
    needs: { plannedHostMaintenance: yes }
    have: { sharedStorage: no, oneCluster: yes, localDrives: no }
  - case: standalone hosts with local drives
    needs: { plannedHostMaintenance: yes }
    have: { sharedStorage: no, oneCluster: no, localDrives: yes }
silent:
  - case: an existing pool
    needs: { plannedHostMaintenance: yes }
    have: { sharedStorage: no, oneCluster: yes, localDrives: yes }
  - case: an existing pool that is described by its drives
    needs: { plannedHostMaintenance: yes }
    have: { sharedStorage: no, oneCluster: yes, capacityDrives: 4 }
  - case: shared storage
    needs: { plannedHostMaintenance: yes }
    have: { sharedStorage: yes, azure: no }
  - case: not specified
    needs: { plannedHostMaintenance: yes }
  - case: one host
    needs: { plannedHostMaintenance: yes }
    have: { sharedStorage: no, hosts: 1 }
  - case: a pool is to be built
    needs: { plannedHostMaintenance: yes, noExternalSan: yes }
    have: { sharedStorage: no }
  - case: only other requirements are selected
    needs: { unplannedHostFailure: yes, siteDisaster: yes, storageMoveWithoutDowntime: yes }
    have: { sharedStorage: no }
