rule: DME-009
reports:
  - case: one moves
    facts:
      - DesignLayout: { movedVms: 1 }
    state: warning
silent:
  - case: all stay
    facts:
      - DesignLayout: {}
