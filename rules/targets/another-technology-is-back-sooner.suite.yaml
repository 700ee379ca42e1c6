rule: TG-019
reports:
  - case: a replica against a cluster
    needs: { unplannedHostFailure: yes }
    says: 'Failover Clustering recovers automatically in 1 min 5 s to 5 min 5 s; Hyper-V Replica takes 15 min 45 s or more.'
silent:
  - case: both fail over manually
    needs: { siteDisaster: yes }
  - case: one technology for each need
    needs: { plannedHostMaintenance: yes, storageMoveWithoutDowntime: yes }
