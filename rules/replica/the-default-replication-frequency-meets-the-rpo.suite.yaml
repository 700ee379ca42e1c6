rule: HR-032
reports:
  - case: exactly the loss at the default frequency
    needs: { siteDisaster: { rpo: 531s } }
    says: 'transfer time: 8 min 51 s.'
  - case: the same on a fast link
    needs: { siteDisaster: { rpo: 326s } }
    have: { betweenSites: 1Gbit/s, toAzure: 110Mbit/s, writes: 10MB/s }
    says: '5 min 26 s'
  - case: fifteen minutes
    needs: { siteDisaster: { rpo: 15m } }
  - case: just below the loss at the longest frequency
    needs: { siteDisaster: { rpo: 1592s } }
  - case: the fixed frequency of 2012
    needs: { siteDisaster: { rpo: 10m } }
    have: { windows: 2012 }
silent:
  - case: five minutes leave no time for the transfer
    needs: { siteDisaster: { rpo: 5m } }
    have: { betweenSites: 1Gbit/s, writes: 10MB/s }
  - case: just below the loss at the default frequency
    needs: { siteDisaster: { rpo: 530s } }
  - case: the loss at the longest frequency
    needs: { siteDisaster: { rpo: 1593s } }
  - case: no second site
    needs: { siteDisaster: { rpo: 10m } }
    have: { secondSite: no }
  - case: an RTO and no RPO
    needs: { siteDisaster: { rto: 10m } }
  - case: an RPO for a host failure
    needs: { siteDisaster: yes, unplannedHostFailure: { rpo: 10m } }
  - case: no target
    needs: { siteDisaster: yes }
