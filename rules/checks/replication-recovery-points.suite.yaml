rule: DRP-007
reports:
  - case: above it
    facts:
      - ReplicationSetup: { recoveryPoints: 25 }
      - DesignWindows: { version: 2012R2 }
    state: failed
  - case: above the limit of 2012
    facts:
      - ReplicationSetup: { recoveryPoints: 17 }
      - DesignWindows: { version: 2012 }
    state: failed
silent:
  - case: at the limit
    facts:
      - ReplicationSetup: { recoveryPoints: 24 }
      - DesignWindows: { version: 2012R2 }
  - case: at the limit of 2012
    facts:
      - ReplicationSetup: { recoveryPoints: 16 }
      - DesignWindows: { version: 2012 }
