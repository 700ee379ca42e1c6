rule: TG-001
reports:
  - case: ten seconds are asked
    needs: { siteDisaster: { rpo: 10s } }
  - case: no time for the transfer
    needs: { siteDisaster: { rpo: 30s } }
    says: 'at least 30 s, plus the transfer time'
silent:
  - case: just above the shortest frequency
    needs: { siteDisaster: { rpo: 31s } }
  - case: nothing is asked
    needs: { siteDisaster: yes }
  - case: a faster link would meet it
    needs: { siteDisaster: { rpo: 40s } }
    have: { betweenSites: 110Mbit/s, writes: 10MB/s }
