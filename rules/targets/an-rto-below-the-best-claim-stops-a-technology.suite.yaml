rule: TG-003
reports:
  - case: half a minute for a host
    needs: { unplannedHostFailure: { rto: 30s } }
    have: { guestBoot: 45s }
  - case: ten minutes for a site with a manual failover
    needs: { siteDisaster: { rto: 10m } }
    have: { decision: 15m }
  - case: a minute for a site, too short for any decision
    needs: { siteDisaster: { rto: 1m } }
    have: { secondSite: yes }
silent:
  - case: exactly detection plus boot
    needs: { unplannedHostFailure: { rto: 65s }, plannedHostMaintenance: { rto: 0s } }
    have: { guestBoot: 45s, decision: 10s }
  - case: no target
    needs: { unplannedHostFailure: yes }
  - case: decision time not specified
    needs: { siteDisaster: { rto: 15m } }
