rule: FA-029
reports:
  - case: two cities
    needs: { siteDisaster: yes }
    have: { roundTrip: 2ms }
    says: 'between the sites is 2 ms'
  - case: just above the limit
    needs: { siteDisaster: yes }
    have: { roundTrip: 1.5ms }
    says: 'is 1.5 ms. A campus cluster supports at most 1 ms'
silent:
  - case: two rooms
    needs: { siteDisaster: yes }
    have: { roundTrip: 1ms }
  - case: not specified
    needs: { siteDisaster: yes }
  - case: only other requirements are selected
    needs: { plannedHostMaintenance: yes, unplannedHostFailure: yes, noExternalSan: yes, storageMoveWithoutDowntime: yes }
    have: { roundTrip: 12ms }
