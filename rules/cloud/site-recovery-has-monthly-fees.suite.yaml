rule: AZ-058
reports:
  - case: the second site is not specified
    needs: { siteDisaster: yes }
silent:
  - case: a second site
    needs: { siteDisaster: yes }
    have: { secondSite: yes }
  - case: no second site
    needs: { siteDisaster: yes }
    have: { secondSite: no }
  - case: only other requirements apply
    needs: { plannedHostMaintenance: yes, unplannedHostFailure: yes, noExternalSan: yes, storageMoveWithoutDowntime: yes, plannedSiteMove: yes }
