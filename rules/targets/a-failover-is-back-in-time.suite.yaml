rule: TG-016
reports:
  - case: just enough
    needs: { unplannedHostFailure: { rto: 305s } }
    have: { guestBoot: 45s }
    says: '5 min 5 s'
  - case: a stretch cluster
    needs: { siteDisaster: { rto: 20m } }
    have: { guestBoot: 45s, stretched: yes }
    says: 'Site failure'
silent:
  - case: just too short
    needs: { unplannedHostFailure: { rto: 304s } }
    have: { guestBoot: 45s }
  - case: the boot is assumed
    needs: { unplannedHostFailure: { rto: 1h } }
    have: { decision: 10m }
  - case: only an RPO
    needs: { unplannedHostFailure: { rpo: 1h } }
    have: { guestBoot: 45s }
  - case: site target with a host requirement
    needs: { unplannedHostFailure: yes, siteDisaster: { rto: 1h } }
    have: { guestBoot: 45s }
