rule: DBK-006
reports:
  - case: the link is assumed
    facts:
      - BackupTransfer: { intervalSeconds: 4h, plannedBitsPerSecond: 1Gbit/s }
    state: passed
    says: 'the backup link has at least 1 Gbit/s'
silent:
  - case: the link is stated
    facts:
      - BackupTransfer: { intervalSeconds: 4h, linkBitsPerSecond: 1Gbit/s }
