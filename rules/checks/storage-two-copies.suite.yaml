rule: DST-012
reports:
  - case: two nodes
    facts:
      - PoolLayout: { servers: 2, resiliency: two-way mirror }
      - DesignWindows: { version: '2019' }
    state: warning
    says: 'less usable capacity'
  - case: before nested resiliency
    facts:
      - PoolLayout: { servers: 2, resiliency: two-way mirror }
      - DesignWindows: { version: '2016' }
    state: warning
    says: '2019 or later'
  - case: three nodes
    facts:
      - PoolLayout: { servers: 3, resiliency: two-way mirror }
      - DesignWindows: { version: '2019' }
    state: warning
    says: 'more copies'
silent:
  - case: nested
    facts:
      - PoolLayout: { servers: 2, resiliency: nested two-way mirror }
      - DesignWindows: { version: '2019' }
