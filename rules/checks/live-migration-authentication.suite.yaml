rule: DLM-001
reports:
  - case: CredSSP on 2025
    facts:
      - DesignLayout: { oneCluster: unknown }
      - MigrationSetup: { authentication: CREDSSP }
      - DesignWindows: { version: 2025 }
    state: failed
  - case: not specified on 2025
    facts:
      - DesignLayout: { oneCluster: unknown }
      - MigrationSetup: {}
      - DesignWindows: { version: 2025 }
    state: question
silent:
  - case: CredSSP on 2022
    facts:
      - DesignLayout: { oneCluster: unknown }
      - MigrationSetup: { authentication: CREDSSP }
      - DesignWindows: { version: 2022 }
  - case: not specified, possibly a cluster
    facts:
      - DesignLayout: { oneCluster: unknown }
      - MigrationSetup: {}
      - DesignWindows: { version: 2022 }
