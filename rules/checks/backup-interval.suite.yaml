rule: DBK-002
reports:
  - case: not specified
    facts:
      - BackupTransfer: {}
    state: question
silent:
  - case: daily
    facts:
      - BackupTransfer: { intervalSeconds: 24h }
