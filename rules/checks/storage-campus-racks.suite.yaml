rule: DST-017
reports:
  - case: a campus cluster
    facts:
      - DesignLayout: { campus: yes, pooled: yes }
    state: passed
    says: 'two rack fault domains'
silent:
  - case: a pool in one room
    facts:
      - DesignLayout: { campus: no, pooled: yes }
