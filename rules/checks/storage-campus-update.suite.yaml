rule: DST-016
reports:
  - case: a campus cluster
    facts:
      - DesignLayout: { campus: yes, pooled: yes }
    state: passed
    says: 'KB5072033'
silent:
  - case: a pool in one room
    facts:
      - DesignLayout: { campus: no, pooled: yes }
