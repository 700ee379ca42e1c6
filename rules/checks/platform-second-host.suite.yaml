rule: DPL-005
reports:
  - case: not specified
    facts:
      - DesignSites: {}
      - DesignLayout: {}
    state: question
  - case: one host
    facts:
      - DesignSites: { hosts: 1 }
      - DesignLayout: {}
    state: failed
silent:
  - case: one host at each site
    facts:
      - DesignSites: { hosts: 1 }
      - DesignLayout: { stretched: yes }
  - case: two hosts
    facts:
      - DesignSites: { hosts: 2 }
      - DesignLayout: {}
