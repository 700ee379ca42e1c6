rule: DPO-001
reports:
  - case: three hosts
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - DesignSites: { hosts: 3 }
      - DesignLayout: {}
    state: passed
  - case: two hosts
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - DesignSites: { hosts: 2 }
      - DesignLayout: {}
    state: failed
  - case: not specified
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - DesignSites: {}
      - DesignLayout: {}
    state: question
silent:
  - case: no policy
    facts:
      - DesignPolicy: { spareHosts: 0 }
      - DesignSites: {}
      - DesignLayout: {}
