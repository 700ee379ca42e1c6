rule: DME-008
reports:
  - case: size not specified
    facts:
      - PoolLayout: { cacheDrives: 2 }
    state: not checked
silent:
  - case: size specified
    facts:
      - PoolLayout: { cacheDrives: 2, cacheMemoryBytes: 8GB }
  - case: no cache
    facts:
      - PoolLayout: {}
