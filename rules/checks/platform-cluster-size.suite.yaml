rule: DPL-008
reports:
  - case: one node more
    facts:
      - DesignLayout: { nodes: 65, vms: 8000, oneCluster: yes }
    state: failed
  - case: one VM more, possibly in several clusters
    facts:
      - DesignLayout: { nodes: 64, vms: 8001, oneCluster: unknown }
    state: question
silent:
  - case: at the limits
    facts:
      - DesignLayout: { nodes: 64, vms: 8000, oneCluster: yes }
