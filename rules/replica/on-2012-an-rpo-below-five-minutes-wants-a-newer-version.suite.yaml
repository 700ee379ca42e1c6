rule: HR-083
reports:
  - case: one minute on 2012
    needs: { siteDisaster: { rpo: 1m } }
    have: { windows: 2012, secondSite: yes }
    state: missing
  - case: just above the shortest frequency
    needs: { siteDisaster: { rpo: 31s } }
    have: { windows: 2012, secondSite: yes }
    state: missing
  - case: five minutes leave no time for the transfer
    needs: { siteDisaster: { rpo: 300s } }
    have: { windows: 2012, secondSite: yes }
    state: missing
silent:
  - case: no version meets it
    needs: { siteDisaster: { rpo: 30s } }
    have: { windows: 2012, secondSite: yes }
  - case: just above five minutes
    needs: { siteDisaster: { rpo: 301s } }
    have: { windows: 2012, secondSite: yes }
  - case: 2012 R2
    needs: { siteDisaster: { rpo: 1m } }
    have: { windows: 2012R2, secondSite: yes }
