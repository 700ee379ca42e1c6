rule: NW-002
reports:
  - case: 2012 R2
    needs: { unplannedHostFailure: yes }
    have: { windows: 2012R2, stretched: yes }
    says: 'after 20 s'
  - case: 2016
    needs: { unplannedHostFailure: yes }
    have: { windows: 2016, stretched: yes }
    says: '10 s longer'
silent:
  - case: 2019
    needs: { unplannedHostFailure: yes }
    have: { windows: 2019, stretched: yes }
  - case: 2012
    needs: { unplannedHostFailure: yes }
    have: { windows: 2012, stretched: yes }
  - case: one site
    needs: { unplannedHostFailure: yes }
    have: { windows: 2016, stretched: no, witness: yes }
  - case: not specified
    needs: { unplannedHostFailure: yes }
    have: { windows: 2016 }
  - case: only other requirements are selected
    needs: { plannedHostMaintenance: yes, siteDisaster: yes, noExternalSan: yes, storageMoveWithoutDowntime: yes }
    have: { windows: 2016, stretched: yes }
