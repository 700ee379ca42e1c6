rule: DRP-008
reports:
  - case: more
    facts:
      - ReplicationSetup: { logPercent: 50.1 }
    state: failed
silent:
  - case: half
    facts:
      - ReplicationSetup: { logPercent: 50 }
