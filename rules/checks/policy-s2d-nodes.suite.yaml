rule: DPO-008
reports:
  - case: as many as required
    facts:
      - DesignPolicy: { minimumS2dNodes: 4 }
      - DesignSites: { hosts: 4 }
      - PoolLayout: { servers: 4 }
    state: passed
  - case: one fewer
    facts:
      - DesignPolicy: { minimumS2dNodes: 4 }
      - DesignSites: { hosts: 3 }
      - PoolLayout: { servers: 3 }
    state: failed
  - case: not specified
    facts:
      - DesignPolicy: { minimumS2dNodes: 4 }
      - DesignSites: {}
      - PoolLayout: { servers: 3 }
    state: question
