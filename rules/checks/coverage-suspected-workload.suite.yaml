rule: DCV-002
reports:
  - case: Exchange Server with Hyper-V Replica
    facts:
      - SuspectedWorkload: { technology: HYPER_V_REPLICA, suspectedKind: EXCHANGE, names: VM1 }
    state: warning
    says: 'Exchange Server'
  - case: SQL Server with Hyper-V Replica
    facts:
      - SuspectedWorkload: { technology: HYPER_V_REPLICA, suspectedKind: SQL_SERVER, names: VM1 }
    state: warning
    says: 'SQL Server'
  - case: a domain controller in a cluster
    facts:
      - SuspectedWorkload: { technology: FAILOVER_CLUSTERING, suspectedKind: DOMAIN_CONTROLLER, names: VM1 }
    state: warning
    says: 'Active Directory'
silent:
  - case: Exchange Server in a cluster
    facts:
      - SuspectedWorkload: { technology: FAILOVER_CLUSTERING, suspectedKind: EXCHANGE, names: VM1 }
  - case: SQL Server in a cluster
    facts:
      - SuspectedWorkload: { technology: FAILOVER_CLUSTERING, suspectedKind: SQL_SERVER, names: VM1 }
