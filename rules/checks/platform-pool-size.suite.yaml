rule: DPL-009
reports:
  - case: one node more
    facts:
      - DesignLayout: { pooled: yes, nodes: 17, oneCluster: yes }
    state: failed
  - case: possibly several clusters
    facts:
      - DesignLayout: { pooled: yes, nodes: 17, oneCluster: unknown }
    state: question
silent:
  - case: at the limit
    facts:
      - DesignLayout: { pooled: yes, nodes: 16, oneCluster: yes }
