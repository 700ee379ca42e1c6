rule: DQU-020
reports:
  - case: an automatic failover
    facts:
      - ApplicationQuorum: { automaticFailover: yes }
    state: passed
    says: 'third location'
silent:
  - case: a manual failover
    facts:
      - ApplicationQuorum: { automaticFailover: no }
