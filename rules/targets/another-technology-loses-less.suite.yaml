rule: TG-018
reports:
  - case: a replica against a cluster
    needs: { unplannedHostFailure: yes }
    says: 'Failover Clustering loses nothing'
  - case: a cloud against a replica
    needs: { siteDisaster: yes }
    says: 'Hyper-V Replica loses 54 s to 26 min 33 s; here it is 54 s or more.'
silent:
  - case: one technology for each need
    needs: { plannedHostMaintenance: yes, storageMoveWithoutDowntime: yes }
  - case: none has a claim
    needs: { noExternalSan: yes }
