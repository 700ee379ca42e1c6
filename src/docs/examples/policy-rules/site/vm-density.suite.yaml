rule: ORG-001
reports:
  - case: at the limit
    facts: [ DesignLayout: { vmsPerHost: 50 } ]
    state: passed
  - case: one VM more
    facts: [ DesignLayout: { vmsPerHost: 51 } ]
    state: failed
    says: 'runs 51 VMs'
  - case: not specified
    facts: [ DesignLayout: { vmsPerHost: 0 } ]
    state: question
