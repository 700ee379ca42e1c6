rule: DST-011
reports:
  - case: a pool
    facts:
      - DesignLayout: { pooled: yes }
    state: not checked
    says: 'mixed volume types'
  - case: a SAN
    facts:
      - DesignLayout: {}
    state: not checked
    says: 'free space'
silent:
  - case: no design
    facts:
      - DesignPolicy: {}
