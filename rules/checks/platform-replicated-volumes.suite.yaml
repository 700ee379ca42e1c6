rule: DPL-012
reports:
  - case: not replicated
    facts:
      - VolumeReplication: { configured: no }
      - DesignLayout: { stretched: yes }
    state: failed
  - case: not specified
    facts:
      - VolumeReplication: { configured: unknown }
      - DesignLayout: { stretched: yes }
    state: question
silent:
  - case: replicated
    facts:
      - VolumeReplication: { configured: yes }
      - DesignLayout: { stretched: yes }
