rule: ORG-002
reports:
  - case: a database with backup
    facts: [ DesignRequirement: { workload: Reports, kind: sqlServer, technology: backup } ]
    state: failed
    says: 'Reports has only backups'
silent:
  - case: a replicated database
    facts: [ DesignRequirement: { kind: sqlServer, technology: hyperVReplica } ]
  - case: a file server with backup
    facts: [ DesignRequirement: { kind: fileServer, technology: backup } ]
