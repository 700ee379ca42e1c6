rule: DCV-003
reports:
  - case: two hosts
    facts:
      - DomainControllers: { controllers: 2, usedHosts: 2, availableHosts: 2 }
    state: passed
  - case: one of two hosts
    facts:
      - DomainControllers: { controllers: 2, usedHosts: 1, availableHosts: 2 }
    state: warning
    says: 'another host'
  - case: the only host
    facts:
      - DomainControllers: { controllers: 2, usedHosts: 1, availableHosts: 1 }
    state: warning
    says: 'the only host'
silent:
  - case: one domain controller
    facts:
      - DomainControllers: { controllers: 1, usedHosts: 1, availableHosts: 2 }
