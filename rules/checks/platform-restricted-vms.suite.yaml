rule: DPL-017
reports:
  - case: an unclustered VM
    facts:
      - VmRestriction: { restriction: NOT_CLUSTERED, count: 1 }
    state: failed
silent:
  - case: no such VM
    facts:
      - VmRestriction: { restriction: NOT_CLUSTERED }
