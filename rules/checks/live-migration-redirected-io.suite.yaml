rule: DLM-004
reports:
  - case: a slower one
    facts:
      - DesignLayout: { san: yes }
      - MigrationSetup: { refs: yes }
      - MigrationLoad: { requiredBitsPerSecond: 1Gbit/s, networkBitsPerSecond: 9Gbit/s }
    state: failed
silent:
  - case: an ample network
    facts:
      - DesignLayout: { san: yes }
      - MigrationSetup: { refs: yes }
      - MigrationLoad: { requiredBitsPerSecond: 1Gbit/s, networkBitsPerSecond: 10Gbit/s }
