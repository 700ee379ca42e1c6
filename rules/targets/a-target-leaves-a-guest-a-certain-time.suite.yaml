rule: TG-028
reports:
  - case: forty seconds
    needs: { unplannedHostFailure: { rto: 40s } }
    have: { windows: 2022 }
    state: unknown
    says: 'VMs that boot within 20 s, to meet the RTO of 40 s'
silent:
  - case: a usual boot fits
    needs: { unplannedHostFailure: { rto: 65s } }
    have: { hosts: 2 }
  - case: the time is specified
    needs: { unplannedHostFailure: { rto: 30s } }
    have: { guestBoot: 45s }
  - case: only the decision time is limited
    needs: { siteDisaster: { rto: 15m } }
    have: { secondSite: yes }
