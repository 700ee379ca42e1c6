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
  - case: even the planning value of a restore misses the target
    facts:
      - DowntimeEstimate: { untestedRestore: yes, hasTarget: yes, expectedSeconds: 25h, phases: restore, targetSeconds: 24h }
    state: failed
silent:
  - case: a restore that nobody measured
    facts:
      - DowntimeEstimate: { untestedRestore: yes, hasTarget: yes, expectedSeconds: 24h, phases: restore, targetSeconds: 24h }
