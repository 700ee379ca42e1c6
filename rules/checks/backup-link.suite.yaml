rule: DBK-003
reports:
  - case: at the limit
    facts:
      - BackupTransfer: { linkBitsPerSecond: 440Mbit/s, requiredBitsPerSecond: 440Mbit/s, complete: yes }
    state: passed
  - case: too slow
    facts:
      - BackupTransfer: { linkBitsPerSecond: 439Mbit/s, requiredBitsPerSecond: 440Mbit/s, complete: yes }
    state: failed
  - case: no link
    facts:
      - BackupTransfer: { linkBitsPerSecond: 0, requiredBitsPerSecond: 440Mbit/s, complete: yes }
    state: not checked
  - case: no write rate
    facts:
      - BackupTransfer: { linkBitsPerSecond: 440Mbit/s, requiredBitsPerSecond: 440Mbit/s, complete: no }
    state: not checked
