rule: HR-033
reports:
  - case: exactly the loss at the longest frequency
    needs: { siteDisaster: { rpo: 1593s } }
    says: '54 s to 26 min 33 s'
  - case: the same on a fast link
    needs: { siteDisaster: { rpo: 976s } }
    have: { betweenSites: 1Gbit/s, toAzure: 110Mbit/s, writes: 10MB/s }
    says: '33 s to 16 min 16 s'
silent:
  - case: just below
    needs: { siteDisaster: { rpo: 1592s } }
  - case: fifteen minutes leave no time for the transfer
    needs: { siteDisaster: { rpo: 15m } }
    have: { betweenSites: 1Gbit/s, writes: 10MB/s }
  - case: 2012 has one frequency
    needs: { siteDisaster: { rpo: 1h } }
    have: { windows: 2012 }
  - case: no second site
    needs: { siteDisaster: { rpo: 1h } }
    have: { secondSite: no }
  - case: an RTO and no RPO
    needs: { siteDisaster: { rto: 1h } }
  - case: an RPO for a host failure
    needs: { siteDisaster: yes, unplannedHostFailure: { rpo: 1h } }
  - case: no target
    needs: { siteDisaster: yes }
