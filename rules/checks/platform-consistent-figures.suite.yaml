rule: DPL-001
reports:
  - case: no conflict
    facts:
      - DesignLayout: {}
    state: passed
  - case: a conflict
    facts:
      - DesignLayout: { conflicts: The totals differ. }
    state: question
