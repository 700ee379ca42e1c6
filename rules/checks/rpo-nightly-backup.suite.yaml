rule: DTG-006
reports:
  - case: the transfer ends after the RPO
    facts:
      - BackupTransfer: { intervalSeconds: 24h, uncountedSeconds: 1h }
      - DataLossEstimate: { technology: BACKUP, hasTarget: yes, expectedSeconds: 24h, targetSeconds: 24h }
    state: passed
    says: 'at an assumed'
  - case: the link speed is specified
    facts:
      - BackupTransfer: { intervalSeconds: 24h, uncountedSeconds: 1h, linkBitsPerSecond: 100Mbit/s }
      - DataLossEstimate: { technology: BACKUP, hasTarget: yes, expectedSeconds: 24h, targetSeconds: 24h }
    state: passed
    says: 'loses up to 1 h more (at 100 Mbit/s)'
  - case: the transfer ends within the RPO
    facts:
      - BackupTransfer: { intervalSeconds: 24h, uncountedSeconds: 1h }
      - DataLossEstimate: { technology: BACKUP, hasTarget: yes, expectedSeconds: 24h, targetSeconds: 25h }
    state: passed
    says: 'also within the RPO'
silent:
  - case: the RPO is missed anyway
    facts:
      - BackupTransfer: { intervalSeconds: 24h, uncountedSeconds: 1h }
      - DataLossEstimate: { technology: BACKUP, hasTarget: yes, expectedSeconds: 24h, targetSeconds: 23h }
  - case: the transfer counts as data loss
    facts:
      - BackupTransfer: { uncountedSeconds: 0s }
      - DataLossEstimate: { technology: BACKUP, hasTarget: yes, expectedSeconds: 13h, targetSeconds: 13h }
