rule: DBK-007
reports:
  - case: one link for both
    facts:
      - SharedBackupLink: { wanBitsPerSecond: 100Mbit/s }
    state: passed
    says: 'priority over backups on the WAN link (100 Mbit/s)'
silent:
  - case: no link is stated
    facts:
      - SharedBackupLink: { wanBitsPerSecond: 0 }
