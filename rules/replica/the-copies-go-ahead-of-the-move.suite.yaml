rule: HR-035
reports:
  - case: it does
    needs: { plannedSiteMove: yes }
    have: { betweenSites: 1Gbit/s, toAzure: 1Mbit/s, writes: 1MB/s }
    state: met
  - case: it does not
    needs: { plannedSiteMove: yes }
    have: { betweenSites: 4Mbit/s, toAzure: 1Gbit/s, writes: 1MB/s }
    state: missing
  - case: nobody said
    needs: { plannedSiteMove: yes }
    state: unknown
  - case: exactly the required bandwidth
    needs: { plannedSiteMove: yes }
    have: { betweenSites: 110Mbit/s, writes: 10MB/s }
    state: met
    says: ': 110 Mbit/s'
  - case: enough for the writes but not for the headroom
    needs: { plannedSiteMove: yes }
    have: { betweenSites: 109Mbit/s, writes: 10MB/s }
    state: missing
silent:
  - case: only other things are wanted
    needs: { plannedHostMaintenance: yes, unplannedHostFailure: yes, siteDisaster: yes, noExternalSan: yes, storageMoveWithoutDowntime: yes }
