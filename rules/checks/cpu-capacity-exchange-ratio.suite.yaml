rule: DCU-003
reports:
  - case: above the limit
    facts:
      - DesignRequirement: { kind: exchange }
      - CpuCapacity: { vcpusPerCore: 2.02 }
    state: failed
silent:
  - case: at the limit
    facts:
      - DesignRequirement: { kind: exchange }
      - CpuCapacity: { vcpusPerCore: 2 }
