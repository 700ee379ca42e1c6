rule: DRP-006
reports:
  - case: the shortest on 2012
    facts:
      - ReplicationSetup: { frequencySeconds: 30s }
      - DesignWindows: { version: 2012 }
    state: failed
  - case: the longest to Azure
    facts:
      - ReplicationSetup: { frequencySeconds: 15m, azure: yes }
      - DesignWindows: { version: 2012R2 }
    state: failed
silent:
  - case: the shortest
    facts:
      - ReplicationSetup: { frequencySeconds: 30s }
      - DesignWindows: { version: 2012R2 }
  - case: the longest
    facts:
      - ReplicationSetup: { frequencySeconds: 15m }
      - DesignWindows: { version: 2012R2 }
