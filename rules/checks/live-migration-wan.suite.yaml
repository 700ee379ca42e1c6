rule: DLM-003
reports:
  - case: too slow
    facts:
      - DesignLayout: { stretched: yes }
      - MigrationLoad: { requiredBitsPerSecond: 1Gbit/s, wanBitsPerSecond: 999Mbit/s }
      - DesignSites: {}
    state: failed
  - case: not specified
    facts:
      - DesignLayout: { stretched: yes }
      - MigrationLoad: { requiredBitsPerSecond: 1Gbit/s }
      - DesignSites: {}
    state: question
silent:
  - case: fast enough
    facts:
      - DesignLayout: { stretched: yes }
      - MigrationLoad: { requiredBitsPerSecond: 1Gbit/s, wanBitsPerSecond: 1Gbit/s }
      - DesignSites: { newSecondSite: yes }
