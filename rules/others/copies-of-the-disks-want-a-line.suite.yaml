rule: FA-031
reports:
  - case: it does
    needs: { siteDisaster: yes }
    have: { betweenSites: 1Gbit/s, toAzure: 1Mbit/s, writes: 1MB/s }
    state: met
    says: 'Storage Replica'
  - case: it does not
    needs: { siteDisaster: yes }
    have: { betweenSites: 4Mbit/s, toAzure: 1Gbit/s, writes: 1MB/s }
    state: missing
  - case: nobody said
    needs: { siteDisaster: yes }
    have: { azure: yes }
    state: unknown
  - case: exactly the required bandwidth
    needs: { siteDisaster: yes }
    have: { betweenSites: 110Mbit/s, writes: 10MB/s }
    state: met
    says: ': 110 Mbit/s'
  - case: enough for the writes but not for the headroom
    needs: { siteDisaster: yes }
    have: { betweenSites: 109Mbit/s, writes: 10MB/s }
    state: missing
silent:
  - case: only other things are wanted
    needs: { plannedHostMaintenance: yes, unplannedHostFailure: yes, noExternalSan: yes, storageMoveWithoutDowntime: yes, plannedSiteMove: yes }
