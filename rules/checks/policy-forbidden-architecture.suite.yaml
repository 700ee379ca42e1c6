rule: DPO-010
reports:
  - case: forbidden
    facts:
      - DesignPolicy: { forbiddenArchitectures: [S2D cluster] }
      - ArchitectureUse: { architecture: S2D cluster }
    state: failed
  - case: another one
    facts:
      - DesignPolicy: { forbiddenArchitectures: [S2D cluster] }
      - ArchitectureUse: { architecture: Stretch cluster }
    state: passed
