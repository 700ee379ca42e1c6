rule: DRP-003
reports:
  - case: above it
    facts:
      - ReplicationSetup: { networkBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1100Mbit/s }
    state: failed
silent:
  - case: at the limit
    facts:
      - ReplicationSetup: { networkBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1Gbit/s }
  - case: replica hosts that may build a backlog
    facts:
      - ReplicationSetup: { networkBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1100Mbit/s, toleratesBacklog: yes }
