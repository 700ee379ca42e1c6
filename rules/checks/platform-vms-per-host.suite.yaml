rule: DPL-010
reports:
  - case: one more
    facts:
      - DesignLayout: { vmsPerHost: 1025 }
    state: failed
silent:
  - case: at the limit
    facts:
      - DesignLayout: { vmsPerHost: 1024 }
