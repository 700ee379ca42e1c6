rule: DLM-002
reports:
  - case: at every limit
    facts:
      - MigrationLoad: { networkBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1Gbit/s, singleBitsPerSecond: 1Gbit/s, streamBitsPerSecond: 1Gbit/s }
      - MigrationSetup: {}
    state: passed
  - case: a slow network
    facts:
      - MigrationLoad: { networkBitsPerSecond: 100Mbit/s, requiredBitsPerSecond: 1Gbit/s, singleBitsPerSecond: 1Gbit/s, streamBitsPerSecond: 1Gbit/s }
      - MigrationSetup: {}
    state: failed
  - case: a slow stream
    facts:
      - MigrationLoad: { networkBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 1Gbit/s, singleBitsPerSecond: 1Gbit/s, streamBitsPerSecond: 999Mbit/s }
      - MigrationSetup: {}
    state: failed
  - case: a busy VM
    facts:
      - MigrationLoad: { networkBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 2Gbit/s, singleBitsPerSecond: 1Gbit/s, streamBitsPerSecond: 1Gbit/s, networkStated: yes }
      - MigrationSetup: {}
    state: failed
  - case: a busy VM on an unknown network
    facts:
      - MigrationLoad: { networkBitsPerSecond: 1Gbit/s, requiredBitsPerSecond: 2Gbit/s, singleBitsPerSecond: 1Gbit/s, streamBitsPerSecond: 1Gbit/s }
      - MigrationSetup: {}
    state: question
