rule: TG-011
reports:
  - case: just too short
    needs: { unplannedHostFailure: { rto: 64s } }
    have: { guestBoot: 45s }
silent:
  - case: just the best
    needs: { unplannedHostFailure: { rto: 65s } }
    have: { guestBoot: 45s }
  - case: only an RPO
    needs: { unplannedHostFailure: { rpo: 5s } }
  - case: site disaster
    needs: { siteDisaster: { rto: 5s } }
  - case: site target with a host requirement
    needs: { unplannedHostFailure: yes, siteDisaster: { rto: 5s } }
  - case: a cluster meets the RTO and a manual failover does not
    needs: { unplannedHostFailure: { rto: 70s } }
    have: { guestBoot: 45s, decision: 10m }
