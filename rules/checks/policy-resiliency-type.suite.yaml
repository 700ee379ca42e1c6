rule: DPO-004
reports:
  - case: allowed
    facts:
      - DesignPolicy: { resiliencyTypes: [two-way mirror] }
      - PoolLayout: { resiliency: two-way mirror }
    state: passed
  - case: not allowed
    facts:
      - DesignPolicy: { resiliencyTypes: [three-way mirror] }
      - PoolLayout: { resiliency: two-way mirror }
    state: failed
silent:
  - case: no policy
    facts:
      - DesignPolicy: {}
      - PoolLayout: { resiliency: two-way mirror }
