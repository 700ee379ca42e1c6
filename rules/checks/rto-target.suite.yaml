rule: DTG-003
reports:
  - case: at the target
    facts:
      - DowntimeEstimate: { hasTarget: yes, expectedSeconds: 295, phases: failover, targetSeconds: 295 }
    state: passed
  - case: one second more
    facts:
      - DowntimeEstimate: { hasTarget: yes, expectedSeconds: 295, phases: failover, targetSeconds: 294 }
    state: failed
  - case: no target
    facts:
      - DowntimeEstimate: { hasTarget: no, expectedSeconds: 295, phases: failover }
    state: passed
