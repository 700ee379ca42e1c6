rule: DTG-007
reports:
  - case: a target
    facts:
      - DowntimeEstimate: { untestedRestore: yes, hasTarget: yes, expectedSeconds: 24h, targetSeconds: 24h }
    state: passed
    says: 'depends on a test restore'
  - case: no target
    facts:
      - DowntimeEstimate: { untestedRestore: yes, hasTarget: no, expectedSeconds: 24h }
    state: passed
    says: 'no RTO is specified'
silent:
  - case: a measured restore
    facts:
      - DowntimeEstimate: { untestedRestore: no, hasTarget: yes, expectedSeconds: 8h, targetSeconds: 24h }
