rule: FC-031
reports:
  - case: two minutes
    needs: { unplannedHostFailure: { rto: 2m } }
    says: 'adds 240 s to each failover'
  - case: exactly the best case
    needs: { unplannedHostFailure: { rto: 65s } }
    have: { guestBoot: 45s }
  - case: just below the default
    needs: { unplannedHostFailure: { rto: 304s } }
    have: { guestBoot: 45s }
  - case: a stretch cluster
    needs: { siteDisaster: { rto: 5m } }
    have: { stretched: yes }
silent:
  - case: below the best case
    needs: { unplannedHostFailure: { rto: 64s } }
    have: { guestBoot: 45s }
  - case: the default is enough
    needs: { unplannedHostFailure: { rto: 305s } }
    have: { guestBoot: 45s }
  - case: no wait before 2016
    needs: { unplannedHostFailure: { rto: 2m } }
    have: { windows: 2012R2 }
  - case: an RPO but no RTO
    needs: { unplannedHostFailure: { rpo: 2m } }
  - case: the RTO is for a site failure
    needs: { siteDisaster: { rto: 1h } }
  - case: both requirements with an RTO only for the site
    needs: { unplannedHostFailure: yes, siteDisaster: { rto: 2m } }
