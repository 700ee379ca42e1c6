rule: TG-015
reports:
  - case: nothing may be lost
    needs: { siteDisaster: { rpo: 0s } }
  - case: no time for the transfer
    needs: { siteDisaster: { rpo: 30s } }
silent:
  - case: just above the shortest frequency
    needs: { siteDisaster: { rpo: 31s } }
  - case: a time
    needs: { siteDisaster: { rto: 0s } }
  - case: a host beside a site
    needs: { siteDisaster: yes, unplannedHostFailure: { rpo: 0s } }
