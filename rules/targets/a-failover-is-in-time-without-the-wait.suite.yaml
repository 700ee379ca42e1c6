rule: TG-017
reports:
  - case: two minutes
    needs: { unplannedHostFailure: { rto: 2m } }
  - case: just the best
    needs: { unplannedHostFailure: { rto: 65s } }
    have: { guestBoot: 45s }
  - case: just below the default
    needs: { unplannedHostFailure: { rto: 304s } }
    have: { guestBoot: 45s }
  - case: a stretch cluster
    needs: { siteDisaster: { rto: 2m } }
    have: { guestBoot: 45s, stretched: yes }
    says: 'Site failure'
silent:
  - case: less than the best
    needs: { unplannedHostFailure: { rto: 64s } }
    have: { guestBoot: 45s }
  - case: the default is enough
    needs: { unplannedHostFailure: { rto: 305s } }
    have: { guestBoot: 45s }
  - case: only an RPO
    needs: { unplannedHostFailure: { rpo: 2m } }
  - case: site target with a host requirement
    needs: { unplannedHostFailure: yes, siteDisaster: { rto: 2m } }
  - case: an hour is enough for a cluster and not for a person
    needs: { unplannedHostFailure: { rto: 1h } }
