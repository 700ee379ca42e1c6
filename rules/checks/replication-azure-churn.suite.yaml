rule: DRP-009
reports:
  - case: above it
    facts:
      - AzureChurn: { limitBytesPerSecond: 20MB/s, vmBytesPerSecond: 21MB/s, certain: yes }
      - ReplicationSetup: {}
    state: failed
  - case: an assumed VM count
    facts:
      - AzureChurn: { limitBytesPerSecond: 20MB/s, vmBytesPerSecond: 21MB/s }
      - ReplicationSetup: {}
    state: question
silent:
  - case: at the limit
    facts:
      - AzureChurn: { limitBytesPerSecond: 20MB/s, vmBytesPerSecond: 20MB/s }
      - ReplicationSetup: {}
