rule: DPL-003
reports:
  - case: separate sites
    facts:
      - DesignSites: { joined: no }
    state: failed
silent:
  - case: one cluster
    facts:
      - DesignSites: { joined: yes }
