rule: FA-029
reports:
  - case: two towns
    needs: { siteDisaster: yes }
    have: { roundTrip: 2ms }
    says: 'The rooms are 2 ms apart'
  - case: just above the limit
    needs: { siteDisaster: yes }
    have: { roundTrip: 1.5ms }
    says: '1.5 ms apart, there and back; 1 ms is the most'
silent:
  - case: two rooms
    needs: { siteDisaster: yes }
    have: { roundTrip: 1ms }
  - case: nobody said
    needs: { siteDisaster: yes }
  - case: only other things are wanted
    needs: { plannedHostMaintenance: yes, unplannedHostFailure: yes, noExternalSan: yes, storageMoveWithoutDowntime: yes }
    have: { roundTrip: 12ms }
