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
  - case: replicas exceed the local drives
    facts:
      - DesignLayout: { localRequiredBytes: 6TB, localRawBytes: 4TB }
    state: failed
  - case: replicas may fit
    facts:
      - DesignLayout: { localRequiredBytes: 4TB, localRawBytes: 4TB }
    state: not checked
    says: 'at least 4 TiB'
silent:
  - case: no design
    facts:
      - DesignPolicy: {}
