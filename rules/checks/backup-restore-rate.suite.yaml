rule: DBK-004
reports:
  - case: a measured rate
    facts:
      - BackupRestore: { restoreSeconds: 7h, dataBytes: 200TB, requiredBytesPerSecond: 8GB/s, rateBytesPerSecond: 9GB/s }
    state: passed
  - case: at the network limit
    facts:
      - BackupRestore: { restoreSeconds: 7h, dataBytes: 200TB, requiredBytesPerSecond: 8GB/s, networkBytesPerSecond: 8GB/s }
    state: not checked
  - case: beyond the network
    facts:
      - BackupRestore: { restoreSeconds: 7h, dataBytes: 200TB, requiredBytesPerSecond: 8GB/s, networkBytesPerSecond: 7GB/s }
    state: failed
  - case: no restore time
    facts:
      - BackupRestore: { restoreSeconds: 0, dataBytes: 200TB, requiredBytesPerSecond: 8GB/s }
    state: question
