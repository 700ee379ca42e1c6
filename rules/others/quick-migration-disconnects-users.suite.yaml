rule: FA-038
reports:
  - case: the requirement is selected
    needs: { plannedHostMaintenance: yes }
silent:
  - case: only other requirements are selected
    needs: { unplannedHostFailure: yes, siteDisaster: yes, noExternalSan: yes, storageMoveWithoutDowntime: yes, plannedSiteMove: yes }
