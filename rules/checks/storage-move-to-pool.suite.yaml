rule: DST-001
reports:
  - case: on a SAN
    facts:
      - DesignLayout: { pooled: yes, sharedStorage: yes }
    state: failed
silent:
  - case: no SAN
    facts:
      - DesignLayout: { pooled: yes, sharedStorage: no }
