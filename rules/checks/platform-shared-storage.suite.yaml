rule: DPL-011
reports:
  - case: local disks
    facts:
      - DesignLayout: { san: yes, sharedStorage: no }
    state: failed
  - case: not specified
    facts:
      - DesignLayout: { san: yes, sharedStorage: unknown }
    state: question
  - case: a SAN at each site
    facts:
      - DesignLayout: { san: yes, sharedStorage: yes, stretched: yes }
    state: passed
